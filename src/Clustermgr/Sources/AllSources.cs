using Clustermgr.Collection;

namespace Clustermgr.Sources;

/// <summary>All sources, and the rules between them: what an answer of one says of the others.</summary>
public static class AllSources
{
    /// <summary>In the order of their first reads.</summary>
    public static readonly ImmutableArray<Source> All =
    [
        new StatSource(),
        new SwitchSource(),
        new DiskSource(),
        new ServiceSource(),
        new SchedulerSource(),
        new ProbeSource(),
        new VolumeSource(),
        new LostUnitSource(),
        new CanarySource(),
    ];

    /// <summary>Counts one request of any endpoint and drops stale data.</summary>
    public static ClusterSnapshot CountRequest(
        this ClusterSnapshot before,
        int index,
        Endpoint endpoint,
        Outcome outcome,
        DateTimeOffset at,
        TimeSpan took
    )
    {
        var member = before.Members[index];
        var tally = member.Tallies[(int)endpoint];
        var counted = new EndpointTally(
            tally.Polls.SetItem((int)outcome, tally.Polls[(int)outcome] + 1),
            took,
            outcome == Outcome.Ok ? at : tally.LastSuccess
        )
        {
            Outcome = outcome,
            At = at,
        };
        member = member with { Tallies = member.Tallies.SetItem((int)endpoint, counted) };
        return (before with { At = at, Members = before.Members.SetItem(index, member) }).DropStale();
    }

    internal static ClusterSnapshot DropStale(this ClusterSnapshot snapshot) =>
        All.Aggregate(snapshot, static (known, source) => source.DropStale(known));

    /// <summary>Carries what is known of the same cluster over to other settings: counters, first-seen times of disks,
    /// voters.</summary>
    /// <param name="initial">An initial snapshot with the other settings.</param>
    /// <param name="isSameCluster">True when it is known to be the same cluster even if its members changed, because
    /// the DNS name that stands for them is the same.</param>
    /// <returns>Null when most members differ: then it is another cluster with the same name.</returns>
    public static ClusterSnapshot? CarryOverTo(
        this ClusterSnapshot before,
        ClusterSnapshot initial,
        bool isSameCluster = false
    )
    {
        var stayed = initial.Members.Count(member =>
            before.Members.Any(one => (one.Name, one.Address) == (member.Name, member.Address))
        );
        isSameCluster |=
            initial.Settings.Sidecar == before.Settings.Sidecar
            && stayed * 2 >= Math.Max(before.Members.Length, initial.Members.Length);
        return initial.Cluster == before.Cluster && isSameCluster
            ? All.Aggregate(
                before with
                {
                    Settings = initial.Settings,
                },
                (known, source) => source.CarryOver(known, initial)
            )
            : null;
    }

    /// <summary>Corrects the last answers by what is known now: /stat is read before the lists.</summary>
    internal static ClusterSnapshot WithCompleteDisks(this ClusterSnapshot next) =>
        next with
        {
            LastFigures = next.LastFigures is { } figures ? DiskFigures.Complete(figures, next) : null,
            Members =
            [
                .. next.Members.Select(member =>
                    member.Reading is { } reading
                        ? member with
                        {
                            Reading = DiskFigures.Complete(reading, next),
                        }
                        : member
                ),
            ],
        };

    /// <summary>The snapshot when nothing more will be read. What the leader has said of a peer in every look is no
    /// flicker, and a round that was cut off counts as ended, so that the judgement reports what is missing.</summary>
    public static ClusterSnapshot EndOneOffCheck(ClusterSnapshot before)
    {
        var ended = before with
        {
            Inactive = before.Inactive.ToImmutableDictionary(
                run => run.Key,
                run => run.Value with { Before = run.Value.Before ?? false }
            ),
        };
        ended = ended.SwitchesAttempted ? ended : ended.ApplyQuorum(null);
        return ended.DisksAttempted ? ended : ended.Apply(new Dictionary<DiskState, DiskList>());
    }
}
