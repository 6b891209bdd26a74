using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

/// <summary>Builds complete clustermgr-exporter command lines that an operator can copy and paste.</summary>
internal static partial class CommandText
{
    private const string Program = "clustermgr-exporter";

    public static readonly string Call = GetInvocation(Environment.GetEnvironmentVariable, Environment.MachineName);

    /// <summary>Returns the alert's suggested command, or the status command if the alert has none.</summary>
    public static string GetNextStep(Alert alert, ClusterSnapshot snapshot)
    {
        var cluster = $"--cluster={ShellText.Quote(snapshot.Cluster)}";
        var command = alert.Command.Length > 0 ? alert.Command : $"{Program} status {cluster}";
        var flags = snapshot.Settings.CommandFlags;
        return AddInvocation(
            !command.Contains(flags, StringComparison.Ordinal)
                ? command.Replace(cluster, flags, StringComparison.Ordinal)
                : command
        );
    }

    /// <summary>Returns the command that performs a remediation step, or an empty string if there is none.</summary>
    public static string GetCommand(RemediationStep remedy, ClusterSnapshot snapshot) =>
        GetArguments(remedy) is { } subcommand ? Create(subcommand, snapshot) : "";

    /// <summary>Completes a subcommand and its arguments with the program and the cluster.</summary>
    public static string Create(string subcommand, ClusterSnapshot snapshot)
    {
        var cluster =
            snapshot.Settings.CommandFlags.Length > 0
                ? snapshot.Settings.CommandFlags
                : $"--cluster={ShellText.Quote(snapshot.Cluster)}";
        return AddInvocation($"{Program} {subcommand} {cluster}");
    }

    /// <summary>Returns the subcommand and arguments for a remediation step, or null if there is no command.
    /// Irreversible actions get --dry-run.</summary>
    public static string? GetArguments(RemediationStep remedy) =>
        remedy.Action switch
        {
            RemediationAction.EnableSwitch => $"task enable {remedy.Targets[0]}",
            RemediationAction.DisableSwitch => $"task disable {remedy.Targets[0]}",
            RemediationAction.OpenDisks => $"disk readonly off {remedy.Targets[0]}",
            RemediationAction.FollowRepair => $"disk show {remedy.Targets[0]} --watch",
            RemediationAction.GiveUpHost => $"disk broken --host={ShellText.Quote(remedy.Targets[0])} --dry-run",
            RemediationAction.GiveUpDisk => $"disk broken {remedy.Targets[0]} --dry-run",
            RemediationAction.CloseDisk => $"disk readonly on {remedy.Targets[0]}",
            RemediationAction.DropDisk => $"disk drop {remedy.Targets[0]} --dry-run",
            RemediationAction.TransferLeadership => $"leader transfer --peer={remedy.Targets[0]}",
            RemediationAction.WatchDisk => "disk list --state=hung",
            RemediationAction.CheckVolumes => "runbook OutOfSpace",
            RemediationAction.FindCause => "runbook AllClientsFail",
            _ => null,
        };

    /// <summary>Whether the alert's command fixes the problem and is not already among the remediation steps.</summary>
    public static bool HasOwnFix(Alert alert, ClusterStatus status) =>
        alert.HasFix
        && !status
            .Incidents.SelectMany(incident => incident.Remediation)
            .Any(remedy => GetCommand(remedy, status.Analysis.Snapshot) == GetNextStep(alert, status.Snapshot));

    /// <summary>Replaces the program name at the start of each line with the way to invoke it, such as kubectl
    /// exec.</summary>
    public static string AddInvocation(string commands) => ProgramAtStart().Replace(commands, _ => Call);

    /// <summary>Returns how to invoke this program: through kubectl exec in Kubernetes, and by name
    /// elsewhere.</summary>
    public static string GetInvocation(Func<string, string?> environment, string machineName)
    {
        if (environment("KUBERNETES_SERVICE_HOST") is null)
        {
            return Program;
        }
        // Prefer POD_NAME: with hostNetwork, the machine name is the node's name, not the pod's.
        var pod = environment("POD_NAME") is { Length: > 0 } name ? name : machineName;
        return $"kubectl exec -it {Flag("-n", "POD_NAMESPACE")}{Flag("-c", "CONTAINER_NAME")}{pod} -- {Program}";

        string Flag(string flag, string variable) =>
            environment(variable) is { Length: > 0 } value ? $"{flag} {value} " : "";
    }

    [GeneratedRegex($"^{Program}(?= )", RegexOptions.Multiline)]
    private static partial Regex ProgramAtStart();
}
