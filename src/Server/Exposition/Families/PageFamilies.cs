using Clustermgr.Analysis;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Client;
using Clustermgr.Sources;
using ClustermgrExporter.Documents;
using ClustermgrExporter.Polling;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class PageFamilies
{
    public const string TestTitle = "Test page: nothing is broken";

    private const string TestAdvice = "Somebody is testing the path to the pager. The page resolves after 5 minutes.";

    private const string Labels = "page subject host disk_id";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Lines(
            "clustermgr_page",
            Labels,
            "1 to wake somebody, 0 once recovery was seen.",
            "Absent while the exporter cannot tell, or a delay is running. "
                + "0 with an empty subject: no other subject of "
                + "this page is faulty. At most 21 subjects of a page are 1.",
            (lines, analysis) =>
            {
                foreach (var page in analysis.Paging.Open.Where(page => page.HasVote))
                {
                    lines.Add(true, GetLabels(page.Key));
                }
                foreach (var key in analysis.Paging.Clear)
                {
                    lines.Add(false, GetLabels(key));
                }
                if (analysis.Snapshot.TestPage is { } test)
                {
                    lines.Add(test.GetVote(analysis.Snapshot.At), TestPage.Name, test.Subject, "", "");
                }
            }
        ),
        new(
            new Family(
                "clustermgr_page_info",
                $"cluster {Labels} scope title advice command",
                "The texts of an open page.",
                "scope is cluster, local or disk while clients fail or soon will, and otherwise empty. "
                    + "Absent while no page is open.",
                MetricType.Gauge
            ),
            (lines, analysis) =>
            {
                foreach (var page in analysis.Paging.Open)
                {
                    var text = PageText.Create(page, analysis.Snapshot);
                    lines.Add(
                        true,
                        [
                            .. GetLabels(page.Key),
                            page.Scope is { } scope ? LabelNames.ToLabel(scope) : "",
                            text.Title,
                            text.Advice,
                            (page.State == PageState.Firing ? page.Remediation : [])
                                .Select(step => CommandText.GetArguments(step, analysis.Services))
                                .OfType<string>()
                                .FirstOrDefault("status"),
                        ]
                    );
                }
                if (analysis.Snapshot.TestPage is { } test && test.GetVote(analysis.Snapshot.At) is true)
                {
                    lines.Add(true, TestPage.Name, test.Subject, "", "", "", TestTitle, TestAdvice, "status");
                }
            }
        ),
    ];

    /// <summary>Tickets come from the exporter's own evaluation of the rules, not from the analysis.</summary>
    public static readonly FamilyRenderer<ImmutableArray<Ticket>> Tickets = new(
        new(
            "clustermgr_ticket",
            "cluster ticket subject host disk_id title advice",
            "1 for a ticket that is firing in this exporter, 0 for one that is pending.",
            "ticket is the name of its alert and runbook. "
                + "The texts are empty while it is pending, and refreshed every 5 minutes. Absent otherwise."
        ),
        (lines, tickets) =>
        {
            foreach (var ticket in tickets)
            {
                var alert = ticket.Alert;
                lines.Add(
                    ticket.IsFiring,
                    alert.Name,
                    alert.Subject,
                    alert.Labels.GetValueOrDefault("host", ""),
                    alert.Labels.GetValueOrDefault("disk_id", ""),
                    ticket.IsFiring ? Incident.Shorten(alert.Summary) : "",
                    ticket.IsFiring ? Incident.Shorten(alert.Sentence) : ""
                );
            }
        }
    );

    private static string[] GetLabels(PageKey key) => [LabelNames.ToLabel(key.Kind), key.Subject, key.Host, key.Disk];
}
