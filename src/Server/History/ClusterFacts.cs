using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>What the next process needs to know to find the changes that happen while no exporter runs.</summary>
/// <param name="Since">Since when the cluster has been watched.</param>
/// <param name="Values">The last known value of each switch, of the leader, the members and the failed disks.</param>
internal sealed record ClusterFacts(string Cluster, DateTimeOffset Since, ImmutableDictionary<string, string> Values)
{
    public const string Members = "members";

    private const string Leader = "leader",
        FailedDisks = "failed disks";

    /// <summary>Changes up to this time may have been deleted for lack of room; null if none was.</summary>
    public DateTimeOffset? DroppedUntil { get; init; }

    /// <summary>Returns each fact, with null for those that are not known.</summary>
    public static IEnumerable<(string Key, string? Value)> List(ClusterSnapshot snapshot) =>
        [
            .. snapshot.Switches.Select(entry =>
                (
                    entry.Key,
                    entry.LastKnown is null
                        ? null
                        : LabelNames.ToLabel(TaskSwitches.GetState(entry.Key, entry.LastKnown))
                )
            ),
            (Leader, snapshot.LastNamedLeader is > 0 and var node ? $"{node}" : null),
            (Members, ListMembers(snapshot)),
            (
                FailedDisks,
                snapshot.Disks is var disks && DiskStates.Listed.All(disks.IsWhole)
                    ? string.Join(' ', disks.FailedAt.Keys.Order())
                    : null
            ),
        ];

    /// <summary>The node ids in the leader's list; null without a leader.</summary>
    private static string? ListMembers(ClusterSnapshot snapshot) =>
        snapshot
            .Members.Where(member => member is { Up: true, Reading.Raft.Peers.IsEmpty: false })
            .MaxBy(member => member.Reading!.Raft.Term)
            is { } leader
            ? string.Join(
                ", ",
                leader.Reading!.Raft.Peers.Select(peer => $"{peer.Id}{(peer.Learner is true ? " (learner)" : "")}")
            )
            : null;

    public static IEnumerable<ClusterChange> Describe(
        string key,
        string before,
        string after,
        ClusterSnapshot snapshot
    ) =>
        key switch
        {
            Leader =>
            [
                new(
                    Leader,
                    "",
                    false,
                    UiMessages.StateWas(
                        UiMessages.LeaderIsNow(FormatNode(after, snapshot)),
                        FormatNode(before, snapshot)
                    )
                ),
            ],
            Members =>
            [
                new("member", "", false, UiMessages.StateWas(UiMessages.MembersAre(after), Message.Verbatim(before))),
            ],
            FailedDisks => from record in snapshot.Disks.All
            where record.Task != "disk_drop" && !before.Split(' ').Contains($"{record.Disk.Id}")
            select ClusterChanges.DiskEnters(record.Disk, Message.ForState(record.State.Name), isBad: true) with
            {
                FailedOn = record.Disk.Host,
            },
            _ =>
            [
                new(
                    "switch",
                    key,
                    false,
                    UiMessages.StateWas(UiMessages.SwitchIs(Message.ForState(after), ""), Message.ForState(before))
                ),
            ],
        };

    private static Message FormatNode(string node, ClusterSnapshot snapshot) =>
        ulong.TryParse(node, CultureInfo.InvariantCulture, out var id)
            ? ClusterChanges.FormatName(snapshot, id)
            : Message.Verbatim(node);
}
