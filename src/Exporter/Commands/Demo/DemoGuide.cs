namespace ClustermgrExporter.Commands.Demo;

/// <summary>The text that demo and simulate print at startup: URLs, scenario steps and commands to try.</summary>
internal static class DemoGuide
{
    private const int MaxClusters = 10;
    private const string Healthy = "healthy";

    public static string Format(
        IReadOnlyList<(Scenario Scenario, SimulatorOptions Options)> scenarios,
        Simulation simulated,
        Uri url,
        ServerOptions server
    )
    {
        var metrics = new Uri(url, server.MetricsPath);
        var text = new StringBuilder(
            $"\nstatus page  {new Uri(url, $"{server.RoutePrefix}/")}\nmetrics      {metrics}\n\n"
        );
        var clusters = scenarios.Zip(simulated.Addresses).ToList();
        foreach (var ((scenario, _), (name, members)) in clusters.Take(MaxClusters))
        {
            AppendScenario(text, $"{name}: ", scenario, members);
        }
        AppendRemaining(
            text,
            [.. clusters.Skip(MaxClusters).Select(entry => (entry.Second.Name, entry.First.Scenario.Name))]
        );
        var (first, firstMembers) = simulated.Addresses.First();
        text.Append($"\ntry\n  curl -s {metrics} | grep -v '^#' | grep -e _up -e has_leader\n");
        text.Append($"  curl -s {firstMembers[0]}stat\n");
        if (scenarios.All(entry => entry.Scenario.Name == Healthy))
        {
            text.Append("  the same command with --scenario=leader-lost; --help lists the scenarios\n");
        }
        return text + FormatCommandHints(scenarios.Count > 1 ? $"{first} " : "");
    }

    public static string Format(Scenario scenario, Simulation simulated)
    {
        var members = simulated.Addresses.Single().Members;
        var text = new StringBuilder("\n");
        AppendScenario(text, "", scenario, members);
        return $"""
            {text}
            try
              curl -s {members[0]}stat
              clustermgr-exporter {Simulation.FormatFlags(members)}
            {FormatCommandHints("")}
            """;
    }

    /// <summary>Summarizes the clusters beyond the display limit in one line, naming those that play a failure
    /// scenario.</summary>
    private static void AppendRemaining(StringBuilder text, IReadOnlyList<(string Cluster, string Scenario)> rest)
    {
        if (rest.Count == 0)
        {
            return;
        }
        var eventful = rest.Where(entry => entry.Scenario != Healthy)
            .Select(entry => $"{entry.Cluster} {entry.Scenario}")
            .ToList();
        var healthy =
            eventful.Count == 0 ? ", all healthy"
            : eventful.Count < rest.Count ? ", the others healthy"
            : "";
        text.Append(
            $"… and {rest.Count} more{(eventful.Count > 0 ? $": {string.Join(", ", eventful)}" : "")}{healthy}\n"
        );
    }

    private static void AppendScenario(StringBuilder text, string name, Scenario scenario, IEnumerable<Uri> members)
    {
        text.Append($"{name}{scenario.Name}, {scenario.Description}\n  members    {string.Join(' ', members)}\n");
        text.AppendJoin("", scenario.Describe().Select(line => $"  {line}\n"));
        text.Append($"  look for   {scenario.LookFor}\n");
    }

    private static string FormatCommandHints(string cluster) =>
        $"  type here: {cluster}kill leader, {cluster}disk 5 broken, {cluster}switch balance Enable, "
        + $"{cluster}fault 2 trickle, help\n  Ctrl-C exits\n\n";
}
