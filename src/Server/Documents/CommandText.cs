using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Documents;

/// <summary>Commands of this program, completed so that a person can paste them.</summary>
internal static partial class CommandText
{
    private const string Program = "clustermgr-exporter";

    private static readonly string Call = GetCall(Environment.GetEnvironmentVariable, Environment.MachineName);

    /// <summary>The next step for an alert; for one without a step of its own, to look at the cluster.</summary>
    public static string GetNextStep(Alert alert, ClusterSnapshot snapshot)
    {
        var cluster = $"--cluster={ShellText.Quote(snapshot.Cluster)}";
        var command = alert.Command.Length > 0 ? alert.Command : $"{Program} status {cluster}";
        var flags = snapshot.Settings.CommandFlags;
        return AddCall(flags.Length > 0 ? command.Replace(cluster, flags, StringComparison.Ordinal) : command);
    }

    /// <summary>The command that carries out a step; "" if there is none.</summary>
    public static string GetCommand(RemediationStep remedy, HostAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var cluster =
            snapshot.Settings.CommandFlags.Length > 0
                ? snapshot.Settings.CommandFlags
                : $"--cluster={ShellText.Quote(snapshot.Cluster)}";
        return GetVerb(remedy, analysis) is { } verb ? AddCall($"{Program} {verb} {cluster}") : "";
    }

    /// <summary>The same without the program and the cluster; null if there is none. What cannot be undone is a dry
    /// run.</summary>
    /// <param name="idc">Where its target should be; "" for anywhere.</param>
    public static string? GetVerb(RemediationStep remedy, HostAnalysis analysis, string idc = "")
    {
        return remedy.Action switch
        {
            RemediationAction.EnableSwitch => $"task enable {remedy.Targets[0]}",
            RemediationAction.DisableSwitch => $"task disable {remedy.Targets[0]}",
            RemediationAction.OpenDisks => $"disk readonly off {remedy.Targets[0]}",
            RemediationAction.FollowRepair => $"disk show {remedy.Targets[0]} --watch",
            RemediationAction.GiveUpHost =>
                $"disk broken --host={ShellText.Quote(remedy.Targets.FirstOrDefault(IsThere, remedy.Targets[0]))} "
                    + "--dry-run",
            RemediationAction.GiveUpDisk => $"disk broken {remedy.Targets[0]} --dry-run",
            RemediationAction.CloseDisk => $"disk readonly on {remedy.Targets[0]}",
            RemediationAction.DropDisk => $"disk drop {remedy.Targets[0]} --dry-run",
            RemediationAction.FindCause => "runbook ClientsCannotWrite",
            _ => null,
        };

        bool IsThere(string host) =>
            analysis.Hosts.GetOut(ServiceRecord.Blobnode).Any(one => one.Idc == idc && one.Name == host);
    }

    /// <summary>Whether an alert's command is worth a line: it mends something, and no advice has it.</summary>
    public static bool HasOwnFix(Alert alert, ClusterPage page) =>
        alert.HasFix
        && !page
            .Incidents.SelectMany(incident => incident.Remediation)
            .Any(remedy => GetCommand(remedy, page.Analysis) == GetNextStep(alert, page.Snapshot));

    /// <summary>Calls the program as it is reached from outside, at the start of each line.</summary>
    public static string AddCall(string commands) => ProgramAtStart().Replace(commands, _ => Call);

    /// <summary>In a pod the program is reached through kubectl.</summary>
    public static string GetCall(Func<string, string?> environment, string machineName)
    {
        if (environment("KUBERNETES_SERVICE_HOST") is null)
        {
            return Program;
        }
        // With hostNetwork, the machine's name is that of the node.
        var pod = environment("POD_NAME") is { Length: > 0 } name ? name : machineName;
        return $"kubectl exec -it {Flag("-n", "POD_NAMESPACE")}{Flag("-c", "CONTAINER_NAME")}{pod} -- {Program}";

        string Flag(string flag, string variable) =>
            environment(variable) is { Length: > 0 } value ? $"{flag} {value} " : "";
    }

    [GeneratedRegex($"^{Program}(?= )", RegexOptions.Multiline)]
    private static partial Regex ProgramAtStart();
}
