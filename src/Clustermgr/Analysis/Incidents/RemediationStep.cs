namespace Clustermgr.Analysis.Incidents;

/// <summary>What an operator can do. The names are those of the field deed in the API.</summary>
public enum RemediationAction
{
    StopMember,
    StartMember,

    /// <summary>Its machine has vanished.</summary>
    PowerMember,

    /// <summary>The others do not hear it.</summary>
    ConnectMember,

    /// <summary>The exporter does not reach it, for a reason that it tells.</summary>
    ReachMember,

    /// <summary>readonly is true in its file.</summary>
    OpenMember,

    ConnectExporter,

    /// <summary>The exporter lacks the secret of the members.</summary>
    GiveSecret,

    /// <summary>All its machines are silent.</summary>
    RestoreIdc,
    StartBlobnodes,
    StartProxy,
    StartScheduler,
    RestartScheduler,
    StartKafka,
    EnableSwitch,
    DisableSwitch,
    AddDisks,
    AddHost,
    FreeSpace,
    RestartAccess,

    /// <summary>It mends itself.</summary>
    Wait,

    /// <summary>Read-only disks could take units.</summary>
    OpenDisks,
    FollowRepair,

    /// <summary>Set the disks of a host broken.</summary>
    GiveUpHost,
    RestartBlobnode,
    RestartProxy,

    /// <summary>The host of a blobnode, proxy or scheduler is unreachable.</summary>
    PowerHost,

    /// <summary>It sends heartbeats, and accepts no connections.</summary>
    ConnectHost,

    /// <summary>It runs, and its heartbeats do not arrive.</summary>
    ConnectClustermgr,
    CheckLoad,
    MountDisks,

    /// <summary>Mark a lost or hung disk broken.</summary>
    GiveUpDisk,

    /// <summary>No cause is known: follow the runbook.</summary>
    FindCause,

    /// <summary>The blobnode registers, and does not listen.</summary>
    CheckLog,

    /// <summary>The targets are host:port:path.</summary>
    CheckDevice,

    /// <summary>All disks of a host have the same fault.</summary>
    CheckController,

    /// <summary>Make a disk read-only.</summary>
    CloseDisk,
    DropDisk,
}

/// <summary>One step, as a value: a machine can follow it.</summary>
/// <param name="Targets">Names; of <see cref="RemediationAction.Wait"/>, what to wait for. Empty if the names are not
/// known.</param>
public sealed record RemediationStep(RemediationAction Action, params ImmutableArray<string> Targets)
{
    private const int MaxNames = 5;

    /// <summary>Whether a person has to go to the machines, or to somebody who can.</summary>
    public bool NeedsOnSiteWork =>
        Action
            is RemediationAction.PowerMember
                or RemediationAction.ConnectMember
                or RemediationAction.ReachMember
                or RemediationAction.ConnectExporter
                or RemediationAction.RestoreIdc
                or RemediationAction.GiveSecret
                or RemediationAction.AddDisks
                or RemediationAction.AddHost
                or RemediationAction.FreeSpace
                or RemediationAction.GiveUpHost
                or RemediationAction.PowerHost
                or RemediationAction.ConnectHost
                or RemediationAction.ConnectClustermgr
                or RemediationAction.MountDisks;

    /// <summary>Whether it is needed only if the step before it fails.</summary>
    public bool IsFallback { get; init; }

    /// <inheritdoc cref="Incident.Instructions"/>
    internal bool IsRestart { get; init; }

    /// <summary>Whether it is for later, or only if the steps before it fail: the first words of an alert leave it
    /// out.</summary>
    public bool CanWait =>
        IsFallback
        || Action is RemediationAction.FollowRepair or RemediationAction.GiveUpHost or RemediationAction.GiveUpDisk;

    /// <summary>What <see cref="RemediationAction.Wait"/> waits for.</summary>
    private Message? Reason { get; init; }

    private Message Names =>
        Targets.Length > MaxNames
            ? Messages.AndMore(string.Join(", ", Targets.Take(MaxNames)), Targets.Length - MaxNames)
            : Reason ?? Message.Verbatim(string.Join(", ", Targets));

    public static RemediationStep Wait(Message reason) => new(RemediationAction.Wait, $"{reason}") { Reason = reason };

    public override string ToString() => $"{Sentence}";

    // Without a default arm, an action that has no sentence fails the build.
#pragma warning disable CS8524
    /// <summary>"Stop clustermgr on cm-1."</summary>
    public Message Sentence =>
        Action switch
        {
            RemediationAction.StartKafka when IsFallback => Messages.StartKafkaIfNeeded,
            RemediationAction.RestartBlobnode
            or RemediationAction.RestartProxy
            or RemediationAction.RestartScheduler when IsFallback => Messages.RestartIfRunning(Names),
            RemediationAction.StopMember => Messages.StopMember(Names),
            RemediationAction.StartMember when IsRestart => Messages.RestartMember(Names),
            RemediationAction.StartMember when Targets.IsEmpty => Messages.StartOtherMembers,
            RemediationAction.StartMember => Messages.StartMember(Names),
            RemediationAction.PowerMember => Messages.PowerMember(Names),
            RemediationAction.ConnectMember when Targets.Length == 1 => Messages.ConnectMember(Names),
            RemediationAction.ConnectMember => Messages.ConnectMembers(Names),
            RemediationAction.ReachMember => Messages.ReachMember(Names),
            RemediationAction.OpenMember when Targets.Length > 1 => Messages.OpenMembers(Names),
            RemediationAction.OpenMember => Messages.OpenMember(Names),
            RemediationAction.ConnectExporter => Messages.ConnectExporter,
            RemediationAction.GiveSecret => Messages.GiveSecret(Names),
            RemediationAction.RestoreIdc => Messages.RestoreIdc(Names),
            RemediationAction.StartBlobnodes when Targets.Length == 1 => Messages.StartBlobnode(Names),
            RemediationAction.StartBlobnodes => Messages.StartBlobnodes(Names),
            RemediationAction.StartProxy => Messages.StartProxy(Names),

            RemediationAction.StartScheduler when Targets.IsEmpty => Messages.StartLeadingScheduler,
            RemediationAction.StartScheduler => Messages.StartScheduler(Names),
            RemediationAction.RestartScheduler when Targets.IsEmpty => Messages.RestartLeadingScheduler,
            RemediationAction.RestartScheduler => Messages.RestartScheduler(Names),
            RemediationAction.StartKafka => Messages.StartKafka,
            RemediationAction.EnableSwitch => Messages.Enable(Names),
            RemediationAction.DisableSwitch => Messages.Disable(Names),
            RemediationAction.AddDisks => Messages.AddDisks(Names),
            RemediationAction.AddHost => Messages.AddHost(Names),
            RemediationAction.FreeSpace => Messages.AddDisksOrDelete,
            RemediationAction.RestartAccess => Messages.RestartAccess(Names),
            RemediationAction.Wait => Messages.Wait(Names),
            RemediationAction.OpenDisks => Messages.OpenDisks(Names),
            RemediationAction.FollowRepair => Messages.FollowRepair(Names),
            RemediationAction.GiveUpHost => Messages.GiveUpHost,
            RemediationAction.RestartBlobnode => Messages.RestartBlobnode(Names),
            RemediationAction.RestartProxy => Messages.RestartProxy(Names),
            RemediationAction.PowerHost => Messages.PowerHost(Names),
            RemediationAction.ConnectHost => Messages.ConnectHost(Names),
            RemediationAction.ConnectClustermgr => Messages.ConnectClustermgr(Names),
            RemediationAction.CheckLoad => Messages.CheckLoad(Names),
            RemediationAction.MountDisks => Messages.MountDisks(Names),
            RemediationAction.GiveUpDisk => Messages.GiveUpDisk(Names),
            RemediationAction.CheckLog => Messages.CheckLog(Names),
            RemediationAction.CheckDevice => Messages.CheckDevice(Names),
            RemediationAction.CheckController => Messages.CheckController(Names),
            RemediationAction.CloseDisk => Messages.CloseDisk(Names),
            RemediationAction.DropDisk => Messages.DropDisk(Names),
            RemediationAction.FindCause => Messages.FindCause(Names),
        };
#pragma warning restore CS8524
}
