namespace Clustermgr.Configuration;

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

    public ExporterRole Role { get; init; } = new CentralExporter();

    public bool DiscoversPeers { get; init; } = true;

    /// <summary>Describes the members that a sidecar failed to discover; empty if there are none.</summary>
    public string UnfoundMembers { get; init; } = "";

    /// <summary>How to rename a sidecar's member if another one has the same name; otherwise null.</summary>
    public string? NameClashFix { get; init; }

    /// <summary>The flags that select this cluster in suggested commands; empty if they are unknown.</summary>
    public string CommandFlags { get; init; } = "";

    /// <summary>The member that this sidecar runs next to; null if the exporter is not a sidecar.</summary>
    public MemberConfig? OwnMember =>
        Role switch
        {
            LoneSidecar => Members.FirstOrDefault(),
            SidecarWithPeers sidecar => Members.FirstOrDefault(member => member.Name == sidecar.OwnMember),
            _ => null,
        };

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
        && Role == other.Role
        && NameClashFix == other.NameClashFix
        && UnfoundMembers == other.UnfoundMembers;
}
