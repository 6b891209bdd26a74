namespace Clustermgr.Analysis.Incidents;

/// <summary>What a person can do.</summary>
public enum Deed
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
}

/// <summary>One step, as a value: a machine can follow it.</summary>
/// <param name="Targets">Names; of <see cref="Deed.Wait"/>, what to wait for. Empty if the names are not
/// known.</param>
public sealed record Advice(Deed Deed, params ImmutableArray<string> Targets)
{
    private const int MaxNames = 5;

    /// <summary>Whether a person has to go to the machines, or to somebody who can.</summary>
    public bool NeedsHands =>
        Deed
            is Deed.PowerMember
                or Deed.ConnectMember
                or Deed.ReachMember
                or Deed.ConnectExporter
                or Deed.RestoreIdc
                or Deed.GiveSecret
                or Deed.AddDisks
                or Deed.AddHost
                or Deed.FreeSpace
                or Deed.GiveUpHost;

    /// <summary>Whether it is for later, or only if the steps before it fail: the first words of an alert leave it
    /// out.</summary>
    public bool CanWait => Deed is Deed.FollowRepair or Deed.GiveUpHost;

    /// <summary>What <see cref="Deed.Wait"/> waits for.</summary>
    private Message? Reason { get; init; }

    private Message Names =>
        Targets.Length > MaxNames
            ? Messages.AndMore(string.Join(", ", Targets.Take(MaxNames)), Targets.Length - MaxNames)
            : Reason ?? Message.Verbatim(string.Join(", ", Targets));

    public static Advice Wait(Message reason) => new(Deed.Wait, $"{reason}") { Reason = reason };

    public override string ToString() => $"{Sentence}";

    // Without a default arm, an action that has no sentence fails the build.
#pragma warning disable CS8524
    /// <summary>"Stop the process of cm-1."</summary>
    public Message Sentence =>
        Deed switch
        {
            Deed.StopMember => Messages.StopMember(Names),
            Deed.StartMember when Targets.IsEmpty => Messages.StartOtherMembers,
            Deed.StartMember => Messages.StartMember(Names),
            Deed.PowerMember => Messages.PowerMember(Names),
            Deed.ConnectMember when Targets.Length == 1 => Messages.ConnectMember(Names),
            Deed.ConnectMember => Messages.ConnectMembers(Names),
            Deed.ReachMember => Messages.ReachMember(Names),
            Deed.OpenMember when Targets.Length > 1 => Messages.OpenMembers(Names),
            Deed.OpenMember => Messages.OpenMember(Names),
            Deed.ConnectExporter => Messages.ConnectExporter,
            Deed.GiveSecret => Messages.GiveSecret(Names),
            Deed.RestoreIdc => Messages.RestoreIdc(Names),
            Deed.StartBlobnodes when Targets.Length == 1 => Messages.StartBlobnode(Names),
            Deed.StartBlobnodes => Messages.StartBlobnodes(Names),
            Deed.StartProxy => Messages.StartProxy(Names),
            Deed.StartScheduler when Targets.IsEmpty => Messages.StartLeadingScheduler,
            Deed.StartScheduler => Messages.StartScheduler(Names),
            Deed.RestartScheduler => Messages.RestartLeadingScheduler,
            Deed.StartKafka => Messages.StartKafka,
            Deed.EnableSwitch => Messages.Enable(Names),
            Deed.DisableSwitch => Messages.Disable(Names),
            Deed.AddDisks => Messages.AddDisks(Names),
            Deed.AddHost => Messages.AddHost(Names),
            Deed.FreeSpace => Messages.AddDisksOrDelete,
            Deed.RestartAccess => Messages.RestartAccess(Names),
            Deed.Wait => Messages.Wait(Names),
            Deed.OpenDisks => Messages.OpenDisks(Names),
            Deed.FollowRepair => Messages.FollowRepair(Names),
            Deed.GiveUpHost => Messages.GiveUpHost,
        };
#pragma warning restore CS8524
}
