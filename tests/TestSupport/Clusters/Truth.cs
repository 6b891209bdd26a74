using ClustermgrSimulator.Faults;
using ClustermgrSimulator.Raft;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Support;

/// <summary>When an alert must fire and resolve, according to the internal state of the simulator.</summary>
/// <param name="Find">Returns whether the condition holds for each subject; null if the alert may fire or not.</param>
/// <param name="FiresWithin">The documented delay in seconds, plus one poll and two rule evaluations.</param>
/// <param name="EndsWithin">The seconds within which the alert must resolve.</param>
internal sealed record Truth(
    string Alert,
    Func<SimulationState, IEnumerable<(string Subject, bool? Holds)>> Find,
    double FiresWithin,
    double EndsWithin
)
{
    public static readonly ImmutableArray<Truth> All =
    [
        new(
            "MemberDown",
            state => OfMembers(state, member => member.Listed && (!member.Listening || member.Hung)),
            345,
            150
        ),
        new("NoQuorumMargin", state => [("", GetMargin(state) == 0)], 690, 150),
        new(
            "SchedulerLeaderDown",
            state => [("", IsHidden(state, "SCHEDULER") ? null : state.Scheduler.Leader?.Online != true)],
            345,
            210
        ),
        // ProxiesDown waits up to 300 s for ClientsCannotWrite.
        new("ProxiesDown", state => state.Options.Idcs.Select(idc => (idc, LacksProxy(state, idc))), 240, 450),
        new("DiskBroken", state => [("", state.Inventory.Disks.Exists(IsBroken) ? true : null)], 150, 0),
        // Only false alarms are checked: whether BrokenInTwoIdcs must fire depends on more than the disk states.
        new("BrokenInTwoIdcs", state => [("", CountIdcsWithLoss(state) < 2 ? false : null)], 0, 750),
    ];

    /// <summary>Returns the number of connected voters beyond the majority; null if no leader has a majority.</summary>
    public static int? GetMargin(SimulationState state) =>
        state.Raft.ServingLeader is { } leader
            ? state.Raft.Voters.Count(leader.Reaches) - (state.Raft.Voters.Count() / 2) - 1
            : null;

    private static IEnumerable<(string, bool?)> OfMembers(SimulationState state, Predicate<Member> holds) =>
        state.Raft.Members.Select(member =>
            (member.HttpHost, member.Faults == MemberFaults.None ? holds(member) : (bool?)null)
        );

    private static bool? LacksProxy(SimulationState state, string idc) =>
        IsHidden(state, "PROXY")
            ? null
            : !state.Services.Exists(service => service is { Name: "PROXY", Online: true } && service.Idc == idc);

    /// <summary>Whether a firewall prevents the exporter from detecting the state of a service in time.</summary>
    private static bool IsHidden(SimulationState state, string name) =>
        state.Services.Exists(service =>
            service.Name == name
            && (service.Fault == ProcessFault.Blocked || (state.Firewall != Firewall.Off && !service.Online))
        );

    private static bool IsBroken(Disk disk) => disk.Status == SimulatedDiskStatus.Broken;

    private static bool IsLost(Disk disk) =>
        disk.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing
        || disk.Host.SilentSince is not null
        || disk.UnmountedAt is not null;

    private static int CountIdcsWithLoss(SimulationState state) =>
        state.Inventory.Disks.Where(IsLost).Select(disk => disk.Host.Idc).Distinct().Count();
}
