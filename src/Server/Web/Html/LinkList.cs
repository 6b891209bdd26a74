using Clustermgr.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Metrics;

namespace ClustermgrExporter.Web.Html;

internal static class LinkList
{
    /// <param name="peers">The status pages of exporters that poll other clusters.</param>
    /// <param name="cluster">The cluster that the links select; null for all clusters.</param>
    public static Markup Render(SiteLinks links, ImmutableArray<Uri> peers, string? cluster) =>
        Markup.Join([
            .. peers.Select(peer => Item(peer.Authority, peer.AbsoluteUri)),
            Item("Grafana", links.Grafana, Dashboard(cluster)),
            Item(
                "Prometheus",
                links.Prometheus,
                $"graph?g0.tab=1&g0.expr={Uri.EscapeDataString(CreateFiringQuery(cluster))}"
            ),
            Item("Alertmanager", links.Alertmanager, $"#/alerts{Filter(cluster)}"),
        ]);

    private static Markup? Item(string name, Uri? root, string page) =>
        root is null ? null : Item(name, $"{root.AbsoluteUri.TrimEnd('/')}/{page}");

    private static Markup Item(string name, string url) => Markup.Join([Tag.Plain("li", Tag.Link(url, name)), " "]);

    private static string Dashboard(string? cluster) =>
        cluster is null ? "d/clustermgr-fleet" : $"d/clustermgr-cluster?var-cluster={Uri.EscapeDataString(cluster)}";

    /// <summary>Builds the PromQL query for firing and pending alerts. A null cluster selects all clusters.</summary>
    private static string CreateFiringQuery(string? cluster) =>
        $"ALERTS{{alertname=~\"Clustermgr.+\"{(cluster is null ? "" : $",cluster={Literal(cluster)}")}}}";

    private static string Filter(string? cluster) =>
        cluster is null ? "" : $"?filter={Uri.EscapeDataString($"{{cluster={Literal(cluster)}}}")}";

    /// <summary>Quotes a string for PromQL or for an Alertmanager matcher.</summary>
    private static string Literal(string text) => $"\"{LabelText.Escape(text)}\"";
}
