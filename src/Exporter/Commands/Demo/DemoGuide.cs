using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Demo;

/// <summary>The text that demo and simulate print at startup: URLs, scenario steps and commands to try.</summary>
internal static class DemoGuide
{
    private const int MaxClusters = 10;
    private const string Healthy = "healthy";

    public static string Format(IReadOnlyList<RunningCluster> clusters, Uri url, ServerOptions server)
    {
        var metrics = new Uri(url, server.MetricsPath);
        var text = new StringBuilder(
            $"\nstatus page  {new Uri(url, $"{server.RoutePrefix}/")}\nmetrics      {metrics}\n\n"
        );
        foreach (var cluster in clusters.Take(MaxClusters))
        {
            text.Append($"{cluster.Name}: {Describe(cluster)}");
        }
        AppendRemaining(text, [.. clusters.Skip(MaxClusters)]);
        text.Append($"\ntry\n  curl -s {metrics} | grep -v '^#' | grep -e _up -e has_leader\n");
        text.Append($"  curl -s {clusters[0].Members[0]}stat\n");
        if (clusters.All(entry => entry.Scenario.Name == Healthy))
        {
            text.Append("  the same command with --scenario=leader-lost; --help lists the scenarios\n");
        }
        return text + FormatCommandHints(clusters.Count > 1 ? $"{clusters[0].Name} " : "");
    }

    public static string Format(RunningCluster cluster) =>
        $"""

            {Describe(cluster)}
            try
              curl -s {cluster.Members[0]}stat
              clustermgr-exporter {cluster.Flags}
            {FormatCommandHints("")}
            """;

    /// <summary>Summarizes the clusters beyond the display limit in one line, naming those that play a failure
    /// scenario.</summary>
    private static void AppendRemaining(StringBuilder text, List<RunningCluster> rest)
    {
        if (rest.Count == 0)
        {
            return;
        }
        var eventful = rest.Where(entry => entry.Scenario.Name != Healthy)
            .Select(entry => $"{entry.Name} {entry.Scenario.Name}")
            .ToList();
        var healthy =
            eventful.Count == 0 ? ", all healthy"
            : eventful.Count < rest.Count ? ", the others healthy"
            : "";
        text.Append(
            $"… and {rest.Count} more{(eventful.Count > 0 ? $": {string.Join(", ", eventful)}" : "")}{healthy}\n"
        );
    }

    private static string Describe(RunningCluster cluster) =>
        $"{cluster.Scenario.Name}, {cluster.Scenario.Description}\n"
        + $"  members    {string.Join<Uri>(' ', cluster.Members)}\n"
        + string.Concat(cluster.Scenario.Describe().Select(line => $"  {line}\n"))
        + $"  look for   {cluster.Scenario.LookFor}\n";

    private static string FormatCommandHints(string cluster) =>
        $"  type here: {cluster}kill leader, {cluster}disk 5 broken, {cluster}switch balance Enable, "
        + $"{cluster}fault 2 trickle, help\n  Ctrl-C exits\n\n";
}
