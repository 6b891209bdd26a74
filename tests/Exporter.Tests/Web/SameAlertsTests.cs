using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

/// <summary>All views take their alerts from the rules. MatrixTests compares the evaluation of the rules with
/// promtool.</summary>
public sealed class SameAlertsTests
{
    [Theory]
    [InlineData("1L 2 3x")]
    [InlineData("1L 2x 3x")]
    [InlineData("1L 2 3z 4d 5p")]
    public void ThePageTheApiAndStatusShowTheAlertsOfTheRules(string drawing)
    {
        var cluster = ClusterDiagram.Cluster(drawing).Evaluated();
        var alerts = cluster.Alerts.Select(alert => (alert.Name, alert.Sentence)).ToList();
        Assert.NotEmpty(alerts);

        var page = Markup.FromTemplate(new IncidentsTemplate { Status = cluster, Last = null }.Render).ToString();
        Assert.Equal(alerts.Count, page.Split("<li class=").Length - 1);
        Assert.All(alerts, alert => Assert.Contains($"<b>{alert.Name}</b>", page, StringComparison.Ordinal));
        Assert.Equal(alerts, new ClusterDetail(cluster, "").Findings.Select(alert => (alert.Name, alert.Sentence)));
        Assert.Equal(
            alerts.Select(alert => alert.Name),
            new StatusReport(cluster, [])
                .CreateDocument(watched: false)
                .FindTable("findings")!
                .Rows.Select(row => row.Cells[1].Text)
                .Where(name => name.Length > 0)
        );
    }
}
