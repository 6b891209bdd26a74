namespace Clustermgr.Sources.Hosts;

/// <summary>The registered blobnodes, proxies and schedulers. They are kept while the list of services cannot be
/// read.</summary>
public sealed class HostRecords(ImmutableArray<HostRecord> all, ImmutableDictionary<string, DateTimeOffset> listedAt)
    : ISourceRecord
{
    public static readonly HostRecords None = new([], []);

    /// <summary>Sorted by service, with live hosts first.</summary>
    public ImmutableArray<HostRecord> All => all;

    /// <summary>When the heartbeats of each service were last read.</summary>
    public ImmutableDictionary<string, DateTimeOffset> ListedAt => listedAt;

    /// <summary>The hosts with an abnormal heartbeat or probe result. The analysis examines only these few hosts at
    /// each poll.</summary>
    public ImmutableArray<HostRecord> Suspects { get; } =
        all.RemoveAll(host =>
            host
                is {
                    ExpiredSince: null,
                    Probes:
                    {
                        Verdict: null or ProbeOutcome.Answers,
                        Latency.IsSlow: false,
                        MissingDisks.IsEmpty: true,
                        FailedDisks.IsEmpty: true,
                        UnlistedDisks.IsEmpty: true
                    }
                }
        );

    /// <summary>The services and IDCs that probes have reached. Blobnodes are excluded if none responds any more,
    /// because a new firewall is more likely than the loss of all blobnodes. If nothing else responds either, all are,
    /// until the blobnodes' heartbeats have expired.</summary>
    public IReadOnlySet<(string Service, string Idc)> Reached { get; } = FindReached(all);

    public IReadOnlySet<ulong> LoadedDisks => field ??= all.SelectMany(host => host.Probes.LoadedDisks).ToHashSet();

    public HostRecord? Find(string url) => all.FirstOrDefault(host => host.Url == url);

    /// <summary>Applies an update to every host. Returns the same instance if no host changes.</summary>
    public HostRecords Select(Func<HostRecord, HostRecord> update) =>
        ImmutableArray.CreateRange(all, update) is var next && next.SequenceEqual(all) ? this : new(next, listedAt);

    private static HashSet<(string, string)> FindReached(ImmutableArray<HostRecord> all)
    {
        var isAnyBlobnodeReached = all.Any(host => host is { IsBlobnode: true, Probes.Verdict: ProbeOutcome.Answers });
        if (
            all.Any(host => host is { IsBlobnode: true, Probes.HasAnswered: true, ExpiredSince: null })
            && !all.Any(host => host.Probes.Verdict == ProbeOutcome.Answers)
        )
        {
            return [];
        }
        return
        [
            .. all.Where(host => host.Probes.HasAnswered && (isAnyBlobnodeReached || !host.IsBlobnode))
                .Select(host => (host.Service, host.Idc)),
        ];
    }

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot) => snapshot;

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot with
        {
            Hosts = snapshot.Hosts.Select(host =>
                snapshot.Settings.Probes ? host : host with { Probes = ProbeHistory.None }
            ),
        };
}
