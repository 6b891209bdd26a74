using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <param name="LastReloadSuccessful">Whether the last load succeeded, including the load at startup.</param>
internal sealed record ConfigState(bool LastReloadSuccessful, DateTimeOffset LastReloadSuccess, int Clusters)
{
    private static readonly TimeSpan UnwatchedRetention = TimeSpan.FromDays(1);

    /// <summary>Clusters that a reload removed while they had alerts, with the time of removal.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> Unwatched { get; init; } =
        ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    public ImmutableArray<string> Retired { get; init; } = [];

    /// <summary>Updates the lists of retired and unwatched clusters after a successful reload.</summary>
    /// <param name="unwatched">The clusters that this reload removed while they had alerts.</param>
    public ConfigState WithRemoved(ConfigState before, IEnumerable<string> unwatched, ExporterConfig config) =>
        this with
        {
            Retired = config.RetiredClusters,
            Unwatched = before
                .Unwatched.SetItems(unwatched.Select(name => KeyValuePair.Create(name, LastReloadSuccess)))
                .RemoveRange(config.Clusters.Select(cluster => cluster.Name).Concat(config.RetiredClusters)),
        };

    public ClusterShare? Share { get; init; }

    public ImmutableArray<ClientCertificate> ClientCertificates { get; init; } = [];

    /// <summary>The number of DNS names whose last lookup failed; null if no DNS names are configured.</summary>
    public int? NamesFailing { get; init; }

    public ConfigState WithoutExpired(DateTimeOffset now) =>
        this with
        {
            Unwatched = Unwatched.RemoveRange(
                Unwatched.Where(gone => now - gone.Value > UnwatchedRetention).Select(gone => gone.Key)
            ),
        };
}
