namespace Clustermgr.Configuration;

public sealed record ExporterConfig : PollSettings
{
    public static readonly ImmutableArray<string> DefaultPageSeverities = ["page", "critical"];

    public required ImmutableArray<ClusterConfig> Clusters { get; init; }

    /// <summary>The DNS servers for discovering members; empty to use the system's servers.</summary>
    public ImmutableArray<IPEndPoint> DnsServers { get; init; } = [];

    /// <summary>Absolute paths or glob patterns of additional files that define clusters.</summary>
    public ImmutableArray<string> ClusterFiles { get; init; } = [];

    /// <summary>The names of clusters that were deliberately removed from monitoring.</summary>
    public ImmutableArray<string> RetiredClusters { get; init; } = [];

    /// <summary>This exporter's shard; null if it polls all clusters.</summary>
    public ClusterShare? Share { get; init; }

    public SiteLinks Links { get; init; } = new();

    /// <summary>The site's own Prometheus rules; null to use the built-in rules.</summary>
    public RulesFile? Rules { get; init; }

    public RuleSettings RuleSettings { get; init; } = RuleSettings.Default;

    /// <summary>The values of the "severity" label that page the on-call engineer.</summary>
    public ImmutableArray<string> PageSeverities { get; init; } = DefaultPageSeverities;

    public IEnumerable<string> SecretFiles() =>
        Clusters
            .SelectMany(cluster =>
                new (Secret? Secret, TlsConfig? Tls, HttpProxy? Proxy)[]
                {
                    (cluster.Secret, cluster.Tls, cluster.Proxy),
                    (cluster.Canary?.Secret, cluster.Canary?.Tls, cluster.Canary?.Proxy),
                    (cluster.SchedulerSecret, null, null),
                }
            )
            .SelectMany(used =>
                new[]
                {
                    used.Secret?.File,
                    used.Tls?.CaFile,
                    used.Tls?.CertFile,
                    used.Tls?.KeyFile,
                    used.Proxy?.Login?.Secret.File,
                }
            )
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
}
