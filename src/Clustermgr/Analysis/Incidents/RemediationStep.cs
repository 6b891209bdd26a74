using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>One thing for the operator to do, and the sentence that says so.</summary>
/// <param name="Targets">The members, hosts, disks or IDCs to act on; empty if unknown. For
/// <see cref="RemediationAction.Wait"/>, the reason for waiting.</param>
public sealed record RemediationStep(RemediationAction Action, params ImmutableArray<string> Targets)
{
    private const int MaxNames = 5;

    public bool IsFallback { get; init; }

    internal bool IsAfterRepair { get; init; }

    internal bool IsInPod { get; init; }
    internal string? TlsFailure { get; init; }
    internal bool KeepsFailing { get; init; }

    /// <summary>Whether a target that seems unreachable may only be hung, so that a restart would help.</summary>
    internal bool MayBeHung { get; init; }

    /// <summary>Whether targets that seem to be down may only be behind a new firewall.</summary>
    internal bool MayBeBlocked { get; init; }

    /// <summary>What the exporter has examined in its search for a cause, and what it has not.</summary>
    internal (Message Checked, Message Unchecked) Search { get; init; }

    /// <summary>Whether all members are read-only. Since June 2026, that can come from a key which overrides their
    /// files.</summary>
    internal bool IsClusterWide { get; init; }

    /// <summary>Whether this StartMember step is displayed as a restart, because it absorbed a StopMember
    /// step.</summary>
    internal bool IsRestart { get; init; }

    /// <summary>Whether this is a fallback or follow-up step, which alert descriptions leave out.</summary>
    public bool CanWait =>
        IsFallback || (Action is RemediationAction.FollowRepair or RemediationAction.GiveUpHost && !IsAfterRepair);

    /// <summary>The translatable reason of a <see cref="RemediationAction.Wait"/> step.</summary>
    private Message? Reason { get; init; }

    private Message Names =>
        Targets.Length > MaxNames
            ? Messages.AndMore(string.Join(", ", Targets.Take(MaxNames)), Targets.Length - MaxNames)
            : Reason ?? Message.Verbatim(string.Join(", ", Targets));

    public static RemediationStep Wait(Message reason) => new(RemediationAction.Wait, $"{reason}") { Reason = reason };

    public override string ToString() => $"{Sentence}";

    // Without a default arm, an action that has no sentence fails the build.
#pragma warning disable CS8524
    public Message Sentence =>
        Action switch
        {
            RemediationAction.StartKafka when IsFallback => Messages.StartKafkaIfNeeded,
            RemediationAction.RestartBlobnode
            or RemediationAction.RestartProxy
            or RemediationAction.RestartScheduler when IsFallback => Messages.RestartIfRunning(Names),
            RemediationAction.PowerMember when MayBeHung => Messages.RestartOrPowerMember(Names),
            RemediationAction.PowerHost when MayBeHung => Messages.PowerOrRestartHost(Names),
            RemediationAction.PowerMember or RemediationAction.PowerHost when IsInPod => Messages.CheckPod(Names),
            RemediationAction.ListMembers when Targets.IsEmpty => Messages.ListOwnAddresses,
            RemediationAction.ListMembers => Messages.ListMembers(Names),
            RemediationAction.StopMember => Messages.StopMember(Names),
            RemediationAction.StartMember when IsRestart => Messages.RestartMember(Names),
            RemediationAction.StartMember when Targets.IsEmpty => Messages.StartOtherMembers,
            RemediationAction.StartMember => Messages.StartMember(Names),
            RemediationAction.PowerMember => Messages.PowerMember(Names),
            RemediationAction.ConnectMember when Targets.Length == 1 => Messages.ConnectMember(Names),
            RemediationAction.ConnectMember => Messages.ConnectMembers(Names),
            RemediationAction.ReachMember when TlsFailure is { } failure => Messages.CheckCertificate(Names, failure),
            RemediationAction.ReachMember => Messages.ReachMember(Names),
            RemediationAction.OpenMember when IsClusterWide => Messages.OpenCluster(Names),
            RemediationAction.OpenMember when Targets.Length > 1 => Messages.OpenMembers(Names),
            RemediationAction.OpenMember => Messages.OpenMember(Names),
            RemediationAction.ConnectExporter => Messages.ConnectExporter,
            RemediationAction.GiveSecret => Messages.GiveSecret(Names),
            RemediationAction.RestoreIdc => Messages.RestoreIdc(Names),
            RemediationAction.StartBlobnodes when MayBeBlocked => Messages.StartBlobnodesOrCheckFirewall(Names),
            RemediationAction.StartBlobnodes when Targets.Length == 1 => Messages.StartBlobnode(Names),
            RemediationAction.StartBlobnodes => Messages.StartBlobnodes(Names),
            RemediationAction.StartProxy => Messages.StartProxy(Names),

            RemediationAction.StartScheduler when Targets.IsEmpty => Messages.StartLeadingScheduler,
            RemediationAction.StartScheduler => Messages.StartScheduler(Names),
            RemediationAction.RestartScheduler when Targets.IsEmpty => Messages.RestartLeadingScheduler,
            RemediationAction.RestartScheduler => Messages.RestartScheduler(Names),
            RemediationAction.StartKafka when MayBeHung => Messages.CheckKafka,
            RemediationAction.StartKafka => Messages.StartKafka,
            RemediationAction.EnableSwitch => Messages.Enable(Names),
            RemediationAction.DisableSwitch => Messages.Disable(Names),
            RemediationAction.AddDisks => Messages.AddDisks(Names),
            RemediationAction.AddHost => Messages.AddHost(Names),
            RemediationAction.FreeSpace when Targets.IsEmpty => Messages.AddDisksNow,
            RemediationAction.FreeSpace => Messages.AddDisksOrHost(Names),
            RemediationAction.CheckVolumes => Messages.CheckVolumes,
            RemediationAction.ChangeCodeMode => Messages.ChangeCodeMode(Names),
            RemediationAction.RestartAccess => Messages.RestartAccess(Names),
            RemediationAction.Wait => Messages.Wait(Names),
            RemediationAction.OpenDisks => Messages.OpenDisks(Names),
            RemediationAction.FollowRepair when IsAfterRepair => Messages.ReplaceDisk(Names),
            RemediationAction.FollowRepair => Messages.FollowRepair(Names),
            RemediationAction.GiveUpHost => Messages.GiveUpHost,
            RemediationAction.RestartBlobnode => Messages.RestartBlobnode(Names),
            RemediationAction.RestartProxy => Messages.RestartProxy(Names),
            RemediationAction.PowerHost => Messages.PowerHost(Names),
            RemediationAction.ConnectHost => Messages.ConnectHost(Names),
            RemediationAction.ConnectClustermgr => Messages.ConnectClustermgr(Names),
            RemediationAction.CheckLoad => Messages.CheckLoad(Names),
            RemediationAction.MountDisks => Messages.MountDisks(Names),
            RemediationAction.UnloadDisk => Messages.UnloadDisk(Names),
            RemediationAction.TransferLeadership => Messages.TransferLeadership(Names),
            RemediationAction.GiveUpDisk => Messages.GiveUpDisk(Names),
            RemediationAction.CheckLog when KeepsFailing => Messages.ReadCrashLog(Names),
            RemediationAction.CheckLog => Messages.CheckLog(Names),
            RemediationAction.CheckDevice => Messages.CheckDevice(Names),
            RemediationAction.CheckController => Messages.CheckController(Names),
            RemediationAction.CloseDisk => Messages.CloseDisk(Names),
            RemediationAction.DropDisk => Messages.DropDisk(Names),
            RemediationAction.WatchDisk => Messages.WatchDisk(Names),
            RemediationAction.FindDisk => Messages.FindDisk(Names),
            RemediationAction.ConnectAccess => Messages.ConnectAccess(Names),
            RemediationAction.FindCause => Messages.FindCause(Search.Checked, Search.Unchecked, Names),
        };
#pragma warning restore CS8524
}
