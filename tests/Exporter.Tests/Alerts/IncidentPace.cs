namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Tells from the steps of an incident what need not be read as often as the exporter does by default. Most
/// of the tests' time goes into polls.</summary>
internal static partial class IncidentPace
{
    /// <summary>Incidents that last for hours need not be evaluated four times a minute, and long ones in which all
    /// members answer need no more polls than scrapes.</summary>
    public static AlertIncident Coarser(AlertIncident incident, string steps) =>
        incident.StepSeconds != 15 ? incident
        : incident.Length > TimeSpan.FromHours(1) ? incident with { StepSeconds = 60, PollSeconds = 30 }
        : incident.Length >= TimeSpan.FromMinutes(10) && !OfAnswers().IsMatch(steps)
            ? incident with
            {
                PollSeconds = 15,
            }
        : incident;

    /// <summary>Whether no step changes a switch, or keeps it from being read.</summary>
    public static bool LeavesSwitches(string steps) => !OfSwitches().IsMatch(steps) && !OfAnswers().IsMatch(steps);

    /// <summary>Whether each step is about the figures of raft, or about an exporter.</summary>
    public static bool LeavesStorage(string steps) => steps.Split(';').All(OfRaftOrExporters().IsMatch);

    public static bool LeavesHosts(string steps) => !OfHosts().IsMatch(steps);

    [GeneratedRegex(@"\b(host|idc z\d (on|off)|process|mount|firewall|BLOBNODE)\b")]
    private static partial Regex OfHosts();

    [GeneratedRegex(@"\b(kill|hang|vanish|isolate|transfer|remove|fault|fail|lose|gone)\b")]
    private static partial Regex OfAnswers();

    [GeneratedRegex(@"\b(switch|unread)\b")]
    private static partial Regex OfSwitches();

    [GeneratedRegex(@"\b(peer|learner|voter|start|apply|stat raft_status|certificate|exporters?)\b")]
    private static partial Regex OfRaftOrExporters();
}
