using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Polling;

internal enum VerdictKind
{
    Healthy,
    Findings,

    /// <summary>Not every member was polled yet, none answers, or a rule could not be evaluated.</summary>
    Unknown,
}

/// <summary>The verdict on one cluster, as a value for scripts and as text for people.</summary>
internal sealed record ClusterVerdict(VerdictKind Kind, string Text)
{
    /// <summary>Whether a cluster can be judged is a fact, whatever the rules say.</summary>
    public static ClusterVerdict FromPage(ClusterPage page)
    {
        var analysis = page.Analysis;
        var sidecar = analysis.Snapshot.Settings.Sidecar;
        var rules = page.Evaluated ?? AlertList.None;
        var alerts = rules.Alerts.RemoveAll(alert =>
            !rules.IsOneOffCheck && alert.IsDistant(analysis.Snapshot.WallClockAt)
        );
        var worst = analysis.Incidents.FirstOrDefault();
        if (FindDoubt(page, sidecar, alerts.IsEmpty) is { } doubt)
        {
            return new(VerdictKind.Unknown, worst?.InSentence ?? $"cannot tell, {doubt}");
        }
        if (alerts.IsEmpty)
        {
            return new(
                VerdictKind.Healthy,
                rules.Alerts is { IsEmpty: false, Length: var distant }
                        ? $"nothing wrong now, {Pluralizer.Count(distant, "alert")} pending"
                    : sidecar ? FormatNoFinding(analysis.Snapshot.Members.Length)
                    : $"{Messages.Healthy}"
            );
        }
        if (worst is not null)
        {
            return new(VerdictKind.Findings, worst.InSentence);
        }
        var firing = rules.Alerts.RemoveAll(alert => alert.FiresAt is not null);
        var pages = firing.Count(alert => alert.Severity == Severity.Page);
        var now = Join(" and ", FormatCount(pages, "page"), FormatCount(firing.Length - pages, "ticket"));
        if (page.IsOver)
        {
            return new(VerdictKind.Findings, $"over, {now} still firing");
        }
        // "May follow" is said only of what takes more than an hour, by one look and by an exporter.
        var later = rules.Alerts.Count(alert => alert.IsDistant(analysis.Snapshot.WallClockAt));
        var soon = rules.Alerts.Length - firing.Length - later;
        return new(
            VerdictKind.Findings,
            Join(
                ", ",
                "not healthy",
                now,
                soon == 0 ? "" : $"{Pluralizer.Count(soon, "alert")} pending",
                later == 0 ? "" : $"{Pluralizer.Count(later, "alert")} pending"
            )
        );
    }

    private static string Join(string between, params IEnumerable<string> parts) =>
        string.Join(between, parts.Where(part => part.Length > 0));

    /// <summary>Why the cluster cannot be judged; null if it can.</summary>
    private static string? FindDoubt(ClusterPage page, bool sidecar, bool isNothingFound) =>
        page.Analysis.Snapshot.IsBlind ? (sidecar ? "the member does not answer" : "no member answers")
        : !page.Snapshot.PolledOnce ? "not every member could be polled in time"
        : page.Evaluated is not { } rules ? "the alert rules were not evaluated yet"
        : rules.Failure.Length > 0 ? $"a rule failed: {rules.Failure}"
        : !isNothingFound ? null
        : sidecar && page.Snapshot.LinearizableReadUp is false
            ? "reads reach no quorum, and not every member was polled"
        : !sidecar && page.Analysis is { Leader.Up: true, QuorumMargin: null, Peers.IsEmpty: false }
            ? "not every voter is polled"
        : ForeignMembers.DescribeDoubt(page.Snapshot);

    private static string FormatNoFinding(int asked) =>
        $"nothing wrong at the {(asked == 1 ? "one member that was" : $"{asked} members that were")} polled; the "
        + "others are unknown";

    private static string FormatCount(int number, string noun) => number == 0 ? "" : Pluralizer.Count(number, noun);
}
