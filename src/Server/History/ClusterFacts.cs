using Clustermgr.Analysis;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Switches;

namespace ClustermgrExporter.History;

/// <summary>An analysis, and what was last known of all that it may lack.</summary>
internal readonly record struct ClusterObservation(ClusterAnalysis Analysis, ClusterFacts Facts)
{
    public ClusterSnapshot Snapshot => Analysis.Snapshot;

    public ClusterObservation Next(ClusterAnalysis analysis) => new(analysis, Facts.Next(Snapshot, analysis.Snapshot));
}

internal readonly record struct RaftNode(ulong Id, bool IsLearner)
{
    public override string ToString() => IsLearner ? $"{Id} (learner)" : $"{Id}";
}

/// <summary>The last known state of a cluster. It outlasts outages, and <see cref="StoredFacts"/> has the part that
/// outlasts a restart.</summary>
internal sealed record ClusterFacts
{
    public static readonly ClusterFacts None = new();

    private static readonly GapKind[] OfReads = [GapKind.Members, GapKind.Disks];

    public ImmutableDictionary<string, SwitchState> Switches { get; init; } = [];

    public ulong? Leader { get; init; }

    /// <summary>The nodes in the leader's list; empty if no leader was seen.</summary>
    public ImmutableArray<RaftNode> Members { get; init; } = [];

    /// <summary>The disks that are broken, repairing or repaired; null until all lists were read.</summary>
    public ImmutableSortedSet<ulong>? FailedDisks { get; init; }

    /// <summary>The gaps that have not ended, with the wall-clock time of the last observation before each.</summary>
    public ImmutableDictionary<GapKind, DateTimeOffset> Gaps { get; init; } = [];

    /// <summary>The disks that are not normal.</summary>
    public ImmutableArray<DiskRecord> Disks { get; private init; } = [];

    public bool? HasQuorum { get; private init; }

    public ProcessFacts Processes { get; private init; } = ProcessFacts.None;

    public Doubts Doubts { get; private init; } = Doubts.None;

    public bool IsStoredAs(ClusterFacts other) =>
        (Switches, Leader, Members, FailedDisks, Gaps)
        == (other.Switches, other.Leader, other.Members, other.FailedDisks, other.Gaps);

    /// <summary>Doubts all that a new poller has not read yet.</summary>
    public ClusterFacts Resume(DateTimeOffset lastObservedAt) =>
        Gaps.Aggregate(this, (facts, gap) => facts.Doubt(gap.Key, gap.Value, default))
            .Doubt(GapKind.Exporter, lastObservedAt, default);

    public ClusterFacts Leave(DateTimeOffset now) =>
        Gaps.ContainsKey(GapKind.Cluster)
            ? this
            : Resume(now) with
            {
                Gaps = Gaps.Add(GapKind.Cluster, now),
                Processes = ProcessFacts.None,
            };

    /// <inheritdoc cref="Doubts.Add"/>
    public ClusterFacts Doubt(GapKind gap, DateTimeOffset seenAt, DateTimeOffset until) =>
        this with
        {
            Doubts = Doubts.Add(gap, seenAt, until),
        };

    /// <summary>Runs for each response, so it returns the same instance while nothing changes.</summary>
    public ClusterFacts Next(ClusterSnapshot old, ClusterSnapshot now)
    {
        var switches = old.Switches == now.Switches ? Switches : FindSwitches(now);
        var leader = now.LastNamedLeader is > 0 and var named ? named : Leader;
        var members = old.Members == now.Members ? Members : FindMembers(now);
        var (disks, failed) = old.Disks.Lists == now.Disks.Lists ? (Disks, FailedDisks) : FindDisks(now.Disks);
        var hasQuorum = now.LinearizableReadUp ?? HasQuorum;
        var (processes, doubts) = (Processes.Next(old, now), Doubts.Next(now));
        var next =
            (switches, leader, members, disks, failed, hasQuorum, processes, doubts)
            == (Switches, Leader, Members, Disks, FailedDisks, HasQuorum, Processes, Doubts)
                ? this
                : this with
                {
                    Switches = switches,
                    Leader = leader,
                    Members = members,
                    Disks = disks,
                    FailedDisks = failed,
                    HasQuorum = hasQuorum,
                    Processes = processes,
                    Doubts = doubts,
                };
        return next.TrackGaps(now);
    }

    private ClusterFacts TrackGaps(ClusterSnapshot now)
    {
        var next = this;
        foreach (var (kind, _) in Gaps)
        {
            next = GapRules.IsOver(kind, now) ? next with { Gaps = next.Gaps.Remove(kind) } : next;
        }
        foreach (var kind in OfReads)
        {
            if (!Gaps.ContainsKey(kind) && GapRules.FindBegin(kind, now) is { } begin)
            {
                next = next.Doubt(kind, begin, now.At) with { Gaps = next.Gaps.Add(kind, begin) };
            }
        }
        return next;
    }

    private ImmutableDictionary<string, SwitchState> FindSwitches(ClusterSnapshot now)
    {
        var switches = Switches;
        foreach (var entry in now.Switches)
        {
            if (entry.LastKnown is { } reading)
            {
                switches = switches.SetItem(entry.Key, TaskSwitches.GetState(entry.Key, reading));
            }
        }
        return switches;
    }

    private ImmutableArray<RaftNode> FindMembers(ClusterSnapshot now)
    {
        var listed = now
            .Members.Where(member => member is { Up: true, Reading.Raft.Peers.IsEmpty: false })
            .MaxBy(member => member.Reading!.Raft.Term)
            ?.Reading!.Raft.Peers.Select(peer => new RaftNode(peer.Id, peer.Learner is true));
        return listed is null || listed.SequenceEqual(Members) ? Members : [.. listed];
    }

    /// <summary>A disk that is missing from a stale or truncated list may still be in its state.</summary>
    private (ImmutableArray<DiskRecord> Disks, ImmutableSortedSet<ulong>? Failed) FindDisks(DiskRecords listed)
    {
        var isWhole = DiskStates.Listed.All(listed.IsWhole);
        var disks = isWhole
            ? listed.All
            : [.. listed.All.UnionBy(Disks.Where(record => !listed.IsWhole(record.State)), record => record.Disk.Id)];
        var ids = disks.Where(record => record.Task == TaskReading.DiskRepair).Select(record => record.Disk.Id);
        var failed = isWhole ? ids.ToImmutableSortedSet() : FailedDisks?.Union(ids);
        return (disks, failed is not null && FailedDisks?.SetEquals(failed) is true ? FailedDisks : failed);
    }
}
