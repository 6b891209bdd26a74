using static ClustermgrExporter.EndToEnd.Dashboards.DashboardClusters;

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>The values that the panels of dashboards/exporter.json must show when all clusters are selected.</summary>
internal static class ExporterFacts
{
    public static FactList Of(DashboardClusters clusters)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        var unknown = ("member", clusters.Follower(Drifting, First));
        var refusing = ("member", clusters.Follower(Drifting, First + 1));
        var hung = ("member", clusters.Follower(Hung, First));
        var central = ("instance", clusters.Exporters.First());
        return new FactList(rowsAreClusters: true)
            .Panel("Alert rules")
            .Is("", 1)
            // Seven members: 3 of the Blind cluster, 2 of QuorumLost, 1 that is hung, and 1 that rejects the token.
            .Panel("Members without an answer")
            .Is("", 7)
            .Panel("Oldest answer")
            .Within("", 0, 30)
            .Panel("Unknown or missing fields")
            .Within("", 1, 20)
            .Panel("Invalid configuration")
            .Is("", 0)
            .Panel("Truncated disk lists")
            .Is("", 0)
            .Panel("Requests that failed")
            .Within(Drifting, 1, 60, refusing, ("endpoint", "stat"), ("outcome", "auth"))
            .Within(Hung, 1, 60, hung, ("endpoint", "stat"), ("outcome", "timeout"))
            .Within(Blind, 1, 60, ("member", clusters.Member(Blind, 1)), ("endpoint", "stat"), ("outcome", "refused"))
            .None(Healthy, ("endpoint", "stat"), ("outcome", "refused"))
            .Panel("Failures by outcome")
            .Within("", 0.1, 5, ("outcome", "auth"))
            .Within("", 0.1, 20, ("outcome", "refused"))
            .None("", ("outcome", "tls"))
            .Panel("Slowest answers")
            .Within("", 0.5, 3, ("endpoint", "stat"))
            .Panel("Age of the last answer")
            .Within(Blind, 3, 600)
            .Panel("Answers in an unknown format")
            .Within(Drifting, 1, 20, unknown, ("endpoint", "stat"), ("kind", "unknown_field"))
            .None(Healthy)
            .Panel("Exporters")
            .Is("", 1, central)
            .Query("B")
            .Is("", Names.Length - 1, central)
            .Query("C")
            .Is("", 1, central)
            .Query("D")
            .Within("", now - 600_000, now + 600_000, central)
            .Query("E")
            .Within("", now - 600_000, now + 600_000, central)
            .Panel("CPU")
            .Within("", 0.001, 2, central)
            .Panel("Memory")
            .Within("", 20 << 20, 1 << 30, central)
            .Query("B")
            .Within("", 1 << 20, 1 << 30, central)
            .Panel("File descriptors in use")
            .Within("", 1e-7, 1, central);
    }
}
