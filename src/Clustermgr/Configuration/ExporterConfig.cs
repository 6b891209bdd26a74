namespace Clustermgr.Configuration;

public record PollSettings
{
    public PagingSettings Paging { get; init; } = PagingSettings.Default;

    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The deadline for a whole request: connect, headers and body.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How often the task switches are read. Each key costs one linearizable read.</summary>
    public TimeSpan TaskInterval { get; init; } = TimeSpan.FromSeconds(30);

    public TimeSpan DiskInterval { get; init; } = TimeSpan.FromSeconds(60);

    public TimeSpan ServiceInterval { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How often schedulers are polled for the progress of repairs and drops; zero disables this.</summary>
    public TimeSpan SchedulerInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The minimum time between probes of a healthy blobnode; zero disables all probes.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The minimum time between reads of a blobnode's disk counters; zero disables them.</summary>
    public TimeSpan DiskHealthInterval { get; init; } = TimeSpan.FromSeconds(30);

    public bool Probes => ProbeInterval > TimeSpan.Zero;

    public bool MeasuresDisks => Probes && DiskHealthInterval > TimeSpan.Zero;

    /// <summary>How often all volumes are scanned; zero disables scans.</summary>
    public TimeSpan VolumeScanInterval { get; init; }

    /// <summary>The number of consecutive failed polls after which a member's series are dropped.</summary>
    public int StaleAfter { get; init; } = 3;

    public int MaxBodyBytes { get; init; } = 8 << 20;

    /// <summary>Copies only the polling settings, so that two configurations can be compared by them.</summary>
    public PollSettings ToPollSettings() => new(this);
}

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

    public PageLinks Links { get; init; } = new();

    /// <summary>The site's own Prometheus rules; null to use the built-in rules.</summary>
    public RulesFile? Rules { get; init; }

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

/// <summary>This exporter's shard when several exporters divide the clusters among them.</summary>
/// <param name="Clusters">The number of clusters in all shards together.</param>
public sealed record ClusterShare(int Shard, int Count, int Clusters);

public sealed record RulesFile(string Path, string Text);

/// <summary>The URLs of related services; each is null if it is not configured.</summary>
public sealed record PageLinks
{
    public Uri? Grafana { get; init; }
    public Uri? Prometheus { get; init; }
    public Uri? Alertmanager { get; init; }

    /// <summary>The running exporter that commands query about these clusters.</summary>
    public Uri? Exporter { get; init; }
}

public sealed record ClusterConfig
{
    public required string Name { get; init; }

    /// <summary>The configured members, plus those from <see cref="Sources"/> once DNS names are resolved.</summary>
    public required ImmutableArray<MemberConfig> Members { get; init; }

    public ImmutableArray<MemberSource> Sources { get; init; } = [];

    /// <summary>True when <see cref="Members"/> includes the members of <see cref="Sources"/>.</summary>
    public bool Resolved { get; init; }

    public Secret? Secret { get; init; }

    /// <summary>Null to use the system trust store and no client certificate.</summary>
    public TlsConfig? Tls { get; init; }

    /// <summary>The HTTP proxy for requests to members; null to connect directly.</summary>
    public HttpProxy? Proxy { get; init; }

    /// <summary>The schedulers to poll; empty to poll those registered with clustermgr.</summary>
    public ImmutableArray<Uri> Schedulers { get; init; } = [];

    public Secret? SchedulerSecret { get; init; }

    public CanaryConfig? Canary { get; init; }

    /// <summary>The access services whose counters are read, including those found in DNS.</summary>
    public ImmutableArray<Uri> Access { get; init; } = [];

    public ImmutableArray<MemberSource> AccessSources { get; init; } = [];

    public IEnumerable<MemberSource> DnsNames => Sources.Concat(AccessSources);

    /// <summary>Whether the operator expects each task to be enabled, by switch key.</summary>
    public ImmutableSortedDictionary<string, bool> Tasks { get; init; } = ImmutableSortedDictionary<string, bool>.Empty;

    /// <summary>Custom labels, exposed on clustermgr_cluster_info and in /sd.</summary>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>True if only one member is configured, by flag, and the other members are unknown.</summary>
    public bool Sidecar { get; init; }

    public bool DiscoversPeers { get; init; } = true;

    /// <summary>The name of a sidecar's own member once it has discovered the other members; otherwise null.</summary>
    public string? Beside { get; init; }

    /// <summary>Describes the members that a sidecar failed to discover; empty if there are none.</summary>
    public string UnfoundMembers { get; init; } = "";

    /// <summary>The flags that select this cluster in suggested commands; empty if they are unknown.</summary>
    public string CommandFlags { get; init; } = "";

    /// <summary>The member that this sidecar runs next to; null if the exporter is not a sidecar.</summary>
    public MemberConfig? OwnMember =>
        Sidecar ? Members.FirstOrDefault() : Members.FirstOrDefault(member => member.Name == Beside);

    /// <summary>False for a loopback address reported by a cluster that runs on another machine.</summary>
    public bool CanReach(MemberUrl address) =>
        !address.IsLoopback || Members.All(member => MemberUrl.ReachesThisMachine(member.Url));

    /// <summary>Compares all settings that affect polling. Unlike record equality, this compares arrays and secrets by
    /// value.</summary>
    public bool Matches(ClusterConfig other) =>
        Name == other.Name
        && Members.SequenceEqual(other.Members)
        && Secret?.Reveal() == other.Secret?.Reveal()
        && SchedulerSecret?.Reveal() == other.SchedulerSecret?.Reveal()
        && Tls == other.Tls
        && Tasks.SequenceEqual(other.Tasks)
        && Labels.SequenceEqual(other.Labels)
        && Proxy == other.Proxy
        && (Canary?.Matches(other.Canary) ?? other.Canary is null)
        && Schedulers.SequenceEqual(other.Schedulers)
        && Access.SequenceEqual(other.Access)
        && AccessSources.SequenceEqual(other.AccessSources)
        && Sources.SequenceEqual(other.Sources)
        && Sidecar == other.Sidecar
        && Beside == other.Beside
        && UnfoundMembers == other.UnfoundMembers;
}

/// <param name="Name">The value of the "member" label: the configured name, or else host:port.</param>
/// <param name="Url">scheme://host:port, plus a path prefix if the member is behind a reverse proxy.</param>
public sealed record MemberConfig(string Name, Uri Url)
{
    public string Address => MemberUrl.FormatAddress(Url);
}

/// <summary>TLS settings as in Prometheus' tls_config. The files are in PEM format.</summary>
public sealed record TlsConfig(
    string? CaFile,
    string? CertFile,
    string? KeyFile,
    string? ServerName,
    bool InsecureSkipVerify
)
{
    /// <summary>A hash of the files' contents, so that a certificate renewed at the same path counts as a
    /// change.</summary>
    public string Digest { get; init; } = "";
}

/// <summary>Wraps a secret so that logs, error texts and debuggers do not show it by accident.</summary>
public sealed class Secret(string value)
{
    /// <summary>The file that holds the secret; null if it came from an environment variable.</summary>
    public string? File { get; init; }

    public string Reveal() => value;

    public override string ToString() => "(secret)";
}
