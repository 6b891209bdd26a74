namespace Clustermgr.Analysis;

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

    private string Names =>
        string.Join(", ", Targets.Take(MaxNames))
        + (Targets.Length > MaxNames ? $" and {Targets.Length - MaxNames} more" : "");

    /// <summary>As a sentence: "Stop the process of cm-1."</summary>
    public override string ToString() =>
        Deed switch
        {
            Deed.StopMember => $"Stop the process of {Names}.",
            Deed.StartMember when Targets.IsEmpty => "If other members are down, start them.",
            Deed.StartMember => $"Start {Names}.",
            Deed.PowerMember => $"Bring back the machine of {Names}.",
            Deed.ConnectMember =>
                $"Mend the network between {Names}{(Targets.Length == 1 ? " and the other members" : "")}.",
            Deed.ReachMember => $"Mend what keeps the exporter from {Names}.",
            Deed.OpenMember when Targets.Length > 1 =>
                $"Set readonly to false in the files of {Names}, and restart one after the other.",
            Deed.OpenMember => $"Set readonly to false in the file of {Names}, and restart it.",
            Deed.ConnectExporter => "Mend the exporter's own network.",
            Deed.GiveSecret => $"Give the exporter the secret of {Names}.",
            Deed.RestoreIdc => $"Check power and network in {Names}.",
            Deed.StartBlobnodes when Targets.Length == 1 => $"Start blobnode {Names}, with all its disks mounted.",
            Deed.StartBlobnodes => $"Start the blobnodes {Names}, with all their disks mounted.",
            Deed.StartProxy => $"Start a proxy: {Names}. It needs Kafka.",
            Deed.StartScheduler when Targets.IsEmpty => "Start the leading scheduler. It needs Kafka.",
            Deed.StartScheduler => $"Start the scheduler {Names}. It needs Kafka.",
            Deed.RestartScheduler => "Check that Kafka answers, and restart the leading scheduler.",
            Deed.StartKafka => "Start the brokers of Kafka.",
            Deed.EnableSwitch => $"Enable {Names}.",
            Deed.DisableSwitch => $"Disable {Names}.",
            Deed.AddDisks => $"Add disks in {Names}.",
            Deed.AddHost => $"Add a blobnode in {Names}.",
            Deed.FreeSpace => "Add disks, or delete data.",
            Deed.RestartAccess => $"Restart the access service {Names}.",
            Deed.Wait => $"Wait: {Names}.",
            Deed.OpenDisks => $"Make read-only disks writable again, if they are healthy and shall stay: {Names}.",
            Deed.FollowRepair => $"Follow the repair of disk {Targets[0]}, and replace it when it may be pulled.",
            Deed.GiveUpHost => "Only if a host is lost for good: set its disks broken, so that they are repaired.",
            _ => throw new ArgumentOutOfRangeException(nameof(Deed), Deed, null),
        };
}
