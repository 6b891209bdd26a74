using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;

namespace ClustermgrExporter.Polling;

/// <param name="Alerts">Pages before tickets, each in rule order, which puts causes before consequences.</param>
/// <param name="Failure">Why a rule could not be evaluated; empty if all rules were evaluated.</param>
internal sealed record AlertList(ImmutableArray<Alert> Alerts, string Failure)
{
    public static readonly AlertList None = new([], "");

    /// <summary>Whether the result comes from a single poll, so it is unknown how long alerts have been
    /// pending.</summary>
    public bool IsOneOffCheck { get; init; }

    public bool AreRulesBuiltIn { get; init; }

    public bool IsCompactProfile { get; init; }

    /// <summary>An alert without a subject for each page whose delay runs in the analysis, not in its rule.</summary>
    public ImmutableArray<Alert> PagesWithoutFor { get; init; } = [];

    /// <summary>Returns the list that all views show: these alerts, and the pages that wait for their delay.</summary>
    public ImmutableArray<Alert> Link(ClusterAnalysis analysis) =>
        [
            .. Alerts
                .Concat(ListPendingPages(analysis))
                .OrderByDescending(alert => alert.Severity)
                .Select(alert => alert.Link(analysis)),
        ];

    private IEnumerable<Alert> ListPendingPages(ClusterAnalysis analysis)
    {
        if (PagesWithoutFor.IsEmpty || IsOneOffCheck)
        {
            return [];
        }
        var (now, settings) = (analysis.Snapshot.WallClockAt, analysis.Snapshot.Settings.Paging);
        // The page about clients has no fixed time, because the page of a cause may postpone it.
        var pending =
            from timer in analysis.Paging.Timers
            where
                timer.Away == TimeSpan.Zero
                && !timer.Key.IsAboutImpact
                && !Alerts.Any(alert => alert.PageKey == timer.Key)
            let left = settings.GetDelay(timer.Trigger) - timer.Held
            where left > TimeSpan.Zero || analysis.Paging.IsOpen(timer.Key)
            join page in PagesWithoutFor on $"{timer.Key.Kind}" equals page.Name
            let text = $"This pages if the fault lasts{(timer.Key.Subject.Length > 0 ? ": " : "")}{timer.Key.Subject}."
            orderby left
            select page with
            {
                Subject = timer.Key.Subject,
                Key = $"{timer.Key}",
                Sentence = text,
                Summary = text,
                Kind = ConditionKind.Find(timer.Trigger.Key),
                Since = now - timer.Held,
                FiresAt = now + left,
            };
        return pending.DistinctBy(alert => alert.Key);
    }
}
