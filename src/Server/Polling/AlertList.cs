using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Client;
using Clustermgr.Configuration;

namespace ClustermgrExporter.Polling;

/// <param name="Alerts">Pages before tickets, each in rule order, which puts causes before consequences.</param>
/// <param name="Failure">Why a rule could not be evaluated; empty if all rules were evaluated.</param>
internal sealed record AlertList(ImmutableArray<Alert> Alerts, string Failure)
{
    public static readonly AlertList None = new([], "");

    /// <summary>Whether the result comes from a single poll, so it is unknown how long alerts have been
    /// pending.</summary>
    public bool IsOneOffCheck { get; init; }

    public RuleProfile Profile { get; init; } = RuleProfile.Classic;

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

    /// <summary>A page that has just opened is also pending, until the rules have run again.</summary>
    public IEnumerable<Alert> ListPendingPages(ClusterAnalysis analysis)
    {
        if (PagesWithoutFor.IsEmpty || IsOneOffCheck)
        {
            return [];
        }
        var (snapshot, paging) = (analysis.Snapshot, analysis.Paging);
        var isCausePending = paging.Pending.Any(one => one.Page is { Key.IsAboutImpact: false, Scope: not null });
        return from pending in paging
                .Open.Where(page => page.HasVote)
                .Select(page => new PendingPage(page, default))
                .Concat(paging.Pending)
            let key = pending.Page.Key
            where !(key.IsAboutImpact && isCausePending) && !Alerts.Any(alert => alert.PageKey == key)
            where !snapshot.ClearedByPeers.Contains(key.ToLabels())
            join rule in PagesWithoutFor on $"{key.Kind}" equals rule.Name
            select rule with
            {
                Subject = key.Subject,
                Key = $"{key}",
                Sentence = $"{pending.Page.Title}.",
                Summary = pending.Page.Title,
                Labels = rule.Labels.SetItems(GetLabels(snapshot.Cluster, key).Where(label => label.Value.Length > 0)),
                Since = snapshot.ToWallClock(pending.Page.Since),
                FiresAt = snapshot.WallClockAt + pending.Left,
            };
    }

    private static Dictionary<string, string> GetLabels(string cluster, PageKey key) =>
        new()
        {
            ["cluster"] = cluster,
            ["cubefs_cluster"] = cluster,
            ["page"] = LabelNames.ToLabel(key.Kind),
            ["subject"] = key.Subject,
            ["host"] = key.Host,
            ["disk_id"] = key.Disk,
        };
}
