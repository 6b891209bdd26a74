using Clustermgr.Analysis;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>The metrics that carry pages and tickets to the rules of Prometheus.</summary>
internal static class PageFamilies
{
    public const string TestTitle = "Test page: nothing is broken";

    private const string TestAdvice = "Somebody is testing the path to the pager. The page resolves after 5 minutes.";

    private const string Labels = "page subject host disk_id";

    /// <summary>The text comes before the vote: remote write splits a scrape into batches, and a rule that runs between
    /// two of them would page without the text.</summary>
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        new(
            new Family(
                "clustermgr_page_info",
                $"cluster {Labels} scope title advice command",
                "Title, advice and suggested command of each paging alert that is firing.",
                "If the fault makes client requests fail, `scope` says what is affected: `cluster`, `local` (one "
                    + "process) or `disk`. Otherwise `scope` is empty."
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
                                .Select(CommandText.GetArguments)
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
        Each(
            "clustermgr_page_impact",
            Labels,
            "Impact of each paging alert that is firing, from 1 (none) to 6 (data is at risk). 0 once its fault is gone.",
            "See clustermgr_incident for what 1 to 6 mean.",
            analysis => analysis.Paging.Open,
            (lines, page) =>
                lines.Add(
                    page.State == PageState.Recovering ? 0 : ConditionFamilies.ToNumber(page.Impact),
                    GetLabels(page.Key)
                )
        ),
        Lines(
            "clustermgr_page",
            Labels,
            "1 if this exporter finds that the paging alert should fire, 0 if it can rule out the fault.",
            "Absent while the exporter cannot tell, and while the fault has not yet lasted long enough to page. "
                + "`subject` names what is faulty, such as a disk or a member. A series with an empty `subject` and "
                + "the value 0 marks all unlisted subjects as healthy. After the first 20 subjects, the rest share "
                + "the subject `others`.",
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
    ];

    /// <summary>Tickets come from the exporter's own evaluation of the rules, not from the analysis.</summary>
    public static readonly FamilyRenderer<ImmutableArray<Ticket>> Tickets = new(
        new(
            "clustermgr_ticket",
            "cluster ticket subject host disk_id title advice",
            "1 if a ticket (a non-paging alert) is firing in this exporter, 0 if pending.",
            "`ticket` is the alert's name, such as MemberDown. `title` and `advice` are empty until the ticket "
                + "fires, and are then refreshed every 5 minutes."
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

    private static string[] GetLabels(PageKey key) =>
        [LabelNames.ToLabel(key.Kind), key.Subject.Label, key.Host, key.Disk];
}
