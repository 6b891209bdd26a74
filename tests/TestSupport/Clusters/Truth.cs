using ClustermgrSimulator.Faults;
using ClustermgrSimulator.Raft;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Support;

/// <summary>When an alert must fire and resolve, according to the internal state of the simulator.</summary>
/// <param name="Find">Returns whether the condition holds for each subject; null if the alert may fire or not.</param>
/// <param name="FiresWithin">The documented delay in seconds, plus one poll and two rule evaluations.</param>
/// <param name="EndsWithin">The seconds within which the alert must resolve, without the hold-down of a page.</param>
internal sealed record Truth(
    string Alert,
    Func<SimulationState, IEnumerable<(string Subject, bool? Holds)>> Find,
    double FiresWithin,
    double EndsWithin
)
{
    /// <summary>The seconds in which an exporter sees a recovery.</summary>
    private const double Noticed = 90;

    /// <summary>The page of an outage stays open until clustermgr has counted the expired hosts again.</summary>
    private const double Recounted = 300;

    public static readonly ImmutableArray<Truth> All =
    [
        new(
            nameof(ConditionKind.MemberDown),
            state => state.Raft.Members.Select(member => (member.HttpHost, IsDown(member))),
            345,
            150
        ),
        new(nameof(ConditionKind.SchedulerLeaderDown), state => [("", LacksScheduler(state))], 345, 210),
        new(
            nameof(PageKind.MemberFault),
            state =>
                [
                    (
                        "",
                        GetMargin(state) == 0 ? true
                        : HasHarmfulMember(state) ? null
                        : false
                    ),
                ],
            690,
            Noticed + Recounted
        ),
        new(
            nameof(PageKind.SomeClientsFail),
            state => state.Options.Idcs.Select(idc => ($"proxies of {idc}", LacksProxy(state, idc))),
            240,
            Noticed + Recounted
        )
        {
            StandIns = proxies =>
                [$"{PageKind.AllClientsFail} all proxies", $"{PageKind.HostsDown} {proxies.Split(' ')[^1]}"],
        },
        new(nameof(PageKind.DiskBroken), state => [("", HasBrokenDisk(state) ? true : null)], 150, 0),
        new(
            nameof(PageKind.RepairBlocked),
            state =>
                [
                    (
                        ServiceRecord.Scheduler,
                        LacksScheduler(state) is true && !HasBrokenDisk(state) ? null : LacksScheduler(state)
                    ),
                ],
            345,
            Noticed
        ),
        // Only false alarms are checked below: whether these pages must fire depends on more than the states.
        new(
            nameof(PageKind.QuorumDown),
            state => [("", GetMargin(state) is null ? null : false)],
            0,
            Noticed + Recounted
        ),
        new(
            nameof(PageKind.DataAtRisk),
            state => [("disks of several IDCs", CountIdcsWithLoss(state) < 2 ? false : null)],
            0,
            Noticed + Recounted
        ),
        new(
            nameof(PageKind.HostsDown),
            state => [("", HasFaultyBlobnode(state) || HasHarmfulMember(state) ? null : false)],
            0,
            Noticed + Recounted
        ),
    ];

    /// <summary>Returns the pages of larger faults, which fire instead of the alert about a subject.</summary>
    public Func<string, string[]> StandIns { get; private init; } = _ => [];

    /// <summary>Returns the number of connected voters beyond the majority; null if no leader has a majority.</summary>
    public static int? GetMargin(SimulationState state) =>
        state.Raft.ServingLeader is { } leader
            ? state.Raft.Voters.Count(leader.Reaches) - (state.Raft.Voters.Count() / 2) - 1
            : null;

    /// <summary>A partitioned member answers a central exporter, but not the other sidecars.</summary>
    private static bool? IsDown(Member member) =>
        member.Faults != MemberFaults.None || member is { Listening: true, Hung: false, IsolatedAt: not null }
            ? null
            : member.Listed && (!member.Listening || member.Hung);

    /// <summary>Whether a member can fail requests or block heartbeats. A stopped process on a running host cannot.
    /// </summary>
    private static bool HasHarmfulMember(SimulationState state) =>
        state.Raft.Members.Exists(member =>
            member.Listening
                ? member is not { Listed: true, Hung: false, ReadOnly: false, IsolatedAt: null }
                : member is { Listed: true, Vanished: true }
        );

    private static bool? LacksScheduler(SimulationState state) =>
        IsHidden(state, "SCHEDULER") ? null : state.Scheduler.Leader?.Online != true;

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

    private static bool HasBrokenDisk(SimulationState state) =>
        state.Inventory.Disks.Exists(disk => disk.Status == SimulatedDiskStatus.Broken);

    private static bool HasFaultyBlobnode(SimulationState state) =>
        state.Inventory.Disks.Exists(disk => disk.Host.SilentSince is not null || disk.UnmountedAt is not null)
        || state.Services.Exists(service => service.Name == "BLOBNODE" && service.Fault != ProcessFault.None);

    private static bool IsLost(Disk disk) =>
        disk.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing
        || disk.Host.SilentSince is not null
        || disk.UnmountedAt is not null;

    private static int CountIdcsWithLoss(SimulationState state) =>
        state.Inventory.Disks.Where(IsLost).Select(disk => disk.Host.Idc).Distinct().Count();
}
