namespace ClustermgrExporter.Tests.Support;

/// <summary>Uses an incident's steps to decide which polls can run less often than by default. Polling takes most of
/// the tests' time.</summary>
internal static partial class IncidentPace
{
    /// <summary>Slows down long incidents: those over an hour are evaluated once a minute, and those of ten minutes or
    /// more are polled once per scrape if all members keep responding.</summary>
    public static AlertIncident Coarser(AlertIncident incident, string steps) =>
        incident.StepSeconds != 15 ? incident
        : incident.Length > TimeSpan.FromHours(1) ? incident with { StepSeconds = 60, PollSeconds = 30 }
        : incident.Length >= TimeSpan.FromMinutes(10) && !OfAnswers().IsMatch(steps)
            ? incident with
            {
                PollSeconds = 15,
            }
        : incident;

    /// <summary>True if no step changes a task switch or prevents reading the switches.</summary>
    public static bool LeavesSwitches(string steps) => !OfSwitches().IsMatch(steps) && !OfAnswers().IsMatch(steps);

    /// <summary>True if every step affects only raft state, certificates or exporters.</summary>
    public static bool LeavesStorage(string steps) => steps.Split(';').All(OfRaftOrExporters().IsMatch);

    public static bool LeavesHosts(string steps) => !OfHosts().IsMatch(steps);

    public static bool LeavesDisks(string steps) => LeavesHosts(steps) && !OfDisks().IsMatch(steps);

    [GeneratedRegex(@"\b(io|disks?|volume|latency)\b")]
    private static partial Regex OfDisks();

    [GeneratedRegex(@"\b(host|idc z\d (on|off)|process|mount|volume|firewall|blind|BLOBNODE|PROXY)\b")]
    private static partial Regex OfHosts();

    [GeneratedRegex(@"\b(kill|hang|vanish|isolate|transfer|remove|fault|fail|lose|gone)\b")]
    private static partial Regex OfAnswers();

    [GeneratedRegex(@"\b(switch|unread)\b")]
    private static partial Regex OfSwitches();

    [GeneratedRegex(@"\b(peer|learner|voter|start|apply|stat raft_status|certificate|exporters?)\b")]
    private static partial Regex OfRaftOrExporters();
}
