using System.Runtime.CompilerServices;
using Clustermgr.Formatting;

namespace Clustermgr.Configuration;

/// <summary>The catalog of reasons to page. Each is a key of paging.delays, and a row in docs/alerting.md.</summary>
public sealed class PageTrigger
{
    private static readonly List<PageTrigger> Declared = [];

    public static readonly PageTrigger ClusterBlind = new(60, "a process restart should not page")
    {
        Page = PageKind.QuorumDown,
        IsOutage = true,
        Tolerance = default,
    };
    public static readonly PageTrigger QuorumLost = new(10, "a newly elected leader can take 10 s to answer")
    {
        Page = PageKind.QuorumDown,
        IsOutage = true,
        Tolerance = default,
    };
    public static readonly PageTrigger NoLeader = new(45, "a normal failover takes up to 36 s")
    {
        Page = PageKind.QuorumDown,
        IsOutage = true,
        Tolerance = default,
    };
    public static readonly PageTrigger LeaderFlapping = new(
        120,
        "periods without a leader are added up, and a rolling restart totals up to 108 s"
    )
    {
        Tolerance = TimeSpan.FromSeconds(150),
    };
    public static readonly PageTrigger LeaderNotListed = new(
        300,
        "a new member may lead until the configuration is reloaded"
    )
    {
        Page = PageKind.MonitoringBlind,
    };
    public static readonly PageTrigger MemberHangs = new(
        15,
        "a hung member can block heartbeats and stop writes within 40 s"
    )
    {
        Page = PageKind.MemberFault,
        IsOutage = true,
        Tolerance = default,
    };
    public static readonly PageTrigger MemberIsolated = new(
        30,
        "the delay runs only while the partitioned member rejects clients"
    );
    public static readonly PageTrigger ProxiesDown = new(60, "a process restart should not page")
    {
        Page = PageKind.SomeClientsFail,
        IsOutage = true,
    };
    public static readonly PageTrigger NoQuorumMargin = new(600, "a reboot should not page")
    {
        Page = PageKind.MemberFault,
    };
    public static readonly PageTrigger ApplyStalled = new(300, "a busy member's brief stall should not page")
    {
        Page = PageKind.MemberFault,
    };
    public static readonly PageTrigger LeaderDisagreement = new(60, "a process restart should not page")
    {
        Page = PageKind.MemberFault,
        Tolerance = default,
    };
    public static readonly PageTrigger TwoLeadersInOneTerm = new(0, "the metadata may be diverging")
    {
        Page = PageKind.DataAtRisk,
    };
    public static readonly PageTrigger CanaryFails = new(0, "the canary has already failed twice");
    public static readonly PageTrigger RequestsFail = new(
        40,
        "a 40 s burst of errors never pages: see [failing requests](#failing-requests)"
    )
    {
        Tolerance = TimeSpan.FromMinutes(2),
    };
    public static readonly PageTrigger AccessDown = new(
        45,
        "a restart should not page. A `dns+` address adds a minute, because a replaced pod stays in DNS for a while"
    )
    {
        Tolerance = TimeSpan.FromMinutes(2),
    };
    public static readonly PageTrigger ClientsCannotWrite = new(
        75,
        "this delay applies to any write outage that the exporter infers from clustermgr's statistics"
    );
    public static readonly PageTrigger NoAllocatableVolumes = new(
        300,
        "the proxies still have volumes. While a blobnode is down, measured writes succeed and no IDC is full, only the ticket NoIdleVolumes fires"
    )
    {
        Page = PageKind.OutOfSpace,
        IsOutage = true,
    };
    public static readonly PageTrigger ExpiredSurge = new(420, "gives clustermgr time to refresh the disk status");
    public static readonly PageTrigger BrokenInTwoIdcs = new(600, "a reboot should not page");
    public static readonly PageTrigger VolumeAtRisk = new(300, "a blobnode restart should not page");
    public static readonly PageTrigger DiskBroken = new(
        0,
        "a repair can end within seconds, before a delayed page would fire. The maximum is 1m"
    );
    public static readonly PageTrigger DiskHung = new(0, "the disk has already been stalled for 30 s");
    public static readonly PageTrigger SchedulerLeaderDown = new(
        120,
        "the delay runs only while a disk waits for repair"
    );
    public static readonly PageTrigger RepairOffWithBrokenDisks = new(900, "DiskBroken has already paged for the disk");
    public static readonly PageTrigger RepairHasNoTarget = new(900, "DiskBroken has already paged for the disk");

    /// <param name="why">The reason for the default delay, as the manual gives it.</param>
    private PageTrigger(int seconds, string why, [CallerMemberName] string name = "")
    {
        (Name, Key, Why) = (name, LabelNames.ToSnakeCase(name), why);
        Delay = TimeSpan.FromSeconds(seconds);
        Declared.Add(this);
    }

    public static IReadOnlyList<PageTrigger> All => Declared;

    public string Name { get; }

    public string Key { get; }

    public string Why { get; }

    /// <summary>How long the fault must last, unless the configuration says otherwise.</summary>
    public TimeSpan Delay { get; }

    /// <summary>How long the fault may pause without starting its delay again.</summary>
    public TimeSpan Tolerance { get; private init; } = TimeSpan.FromMinutes(1);

    /// <summary>If set, the condition with this name pages: as its cause does, or else as this page. Null if
    /// Analysis/Paging has code that finds the fault.</summary>
    public PageKind? Page { get; private init; }

    /// <summary>Whether the condition means that clients fail, or soon will.</summary>
    public bool IsOutage { get; private init; }

    public static PageTrigger? Find(string? name) => Declared.Find(trigger => trigger.Name == name);

    public override string ToString() => Name;
}
