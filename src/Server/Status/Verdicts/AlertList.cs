using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Status.Verdicts;

/// <param name="Alerts">Pages before tickets, each in rule order, which puts causes before consequences.</param>
/// <param name="Failure">Why a rule could not be evaluated; empty if all rules were evaluated.</param>
internal sealed record AlertList(ImmutableArray<Alert> Alerts, string Failure)
{
    public static readonly AlertList None = new([], "");

    /// <summary>Whether the result comes from a single poll, so it is unknown how long alerts have been
    /// pending.</summary>
    public bool IsOneOffCheck { get; init; }

    /// <summary>An alert without a subject for each page whose delay runs in the analysis, not in its rule.</summary>
    public ImmutableArray<Alert> PagesWithoutFor { get; init; } = [];

    /// <summary>Alerts with the name and subject of a more severe one. Only the API lists them.</summary>
    public ImmutableArray<Alert> Outranked { get; init; } = [];

    /// <summary>How long the space of the blobnodes lasts; null during the first hour, or without
    /// growth.</summary>
    public SpaceForecast? SpaceLasts { get; init; }

    /// <summary>Whether a page of the analysis wakes somebody. False if the site has dropped or demoted it.</summary>
    public bool Delivers(Page page) => FindRule(page) is not null;

    /// <summary>Returns the list that all views show: these alerts, and the pages that wait for their delay.</summary>
    public ImmutableArray<Alert> Link(ClusterAnalysis analysis) =>
        [
            .. Alerts
                .Concat(ListPendingPages(analysis))
                .OrderByDescending(alert => alert.Severity)
                .Select(alert => alert.Link(analysis)),
        ];

    /// <summary>A page that has just opened is also pending, until the rules have run again.</summary>
    private IEnumerable<Alert> ListPendingPages(ClusterAnalysis analysis)
    {
        if (PagesWithoutFor.IsEmpty || IsOneOffCheck)
        {
            yield break;
        }
        var (snapshot, paging) = (analysis.Snapshot, analysis.Paging);
        var opened = paging.Open.Where(page => page.HasVote).Select(page => new PendingPage(page, Left: default));
        var isCausePending = paging.Pending.Any(one => one.Page is { Key.IsAboutImpact: false, Scope: not null });
        foreach (var (page, left) in opened.Concat(paging.Pending))
        {
            var isListed = Alerts.Any(alert => alert.PageKey == page.Key);
            var willBePostponed = page.Key.IsAboutImpact && isCausePending;
            var isOverruled = analysis.Sidecar.IsOverruled(page.Key);
            if (isListed || willBePostponed || isOverruled || FindRule(page) is not { } rule)
            {
                continue;
            }
            yield return rule with
            {
                Subject = page.Key.Subject.Label,
                Key = $"{page.Key}",
                Sentence = $"{page.Title}.",
                Summary = page.Title,
                Labels = rule.Labels.SetItems(
                    GetLabels(snapshot.Cluster, page.Key).Where(label => label.Value.Length > 0)
                ),
                Since = snapshot.ToWallClock(page.Since),
                FiresAt = snapshot.WallClockAt + left,
            };
        }
    }

    private Alert? FindRule(Page page) => PagesWithoutFor.FirstOrDefault(rule => rule.Name == $"{page.Key.Kind}");

    private static Dictionary<string, string> GetLabels(string cluster, PageKey key) =>
        new()
        {
            ["cluster"] = cluster,
            ["cubefs_cluster"] = cluster,
            ["page"] = LabelNames.ToLabel(key.Kind),
            ["subject"] = key.Subject.Label,
            ["host"] = key.Host,
            ["disk_id"] = key.Disk,
        };
}
