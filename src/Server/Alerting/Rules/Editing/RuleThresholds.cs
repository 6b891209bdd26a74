using Clustermgr.Analysis.Conditions;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>The adjustable thresholds. A row of <see cref="ConditionKind"/> declares its own. The defaults of
/// the others exist only in the rules files, where a comment such as "# threshold: days" follows the number.</summary>
internal static class RuleThresholds
{
    public static readonly ImmutableArray<RuleThreshold> All =
    [
        new("WritableSpaceCritical", "share", 0.001, 0.5, "share of the space"),
        new("WritableSpaceCritical", "days", 0.1, 30, "days until it is full"),
        new("RepairStalled", "seconds", 60, 604_800, "seconds without a unit moved"),
        new("DropStalled", "seconds", 60, 604_800, "seconds without a unit moved"),
        new("WritableSpaceRunway", "days", 1, 365, "days until it is full"),
        new("WritableSpaceRunway", "share", 0.01, 1, "share of the space"),
        new("IdcBottleneck", "share", 0.001, 0.5, "share of the chunks"),
        new("PeerLagging", "entries", 1, 1e9, "entries of the log", Whole: true),
        new("LearnerStuck", "entries", 1, 1e9, "entries of the log", Whole: true),
        new("TermChurn", "elections", 2, 1000, "elections in 15 minutes", Whole: true),
        new("CertificateExpires", "days", 0.1, 365, "days until it expires"),
        new("ExporterCertificateExpires", "days", 0.1, 365, "days until it expires"),
        new("StaleData", "seconds", 60, 86400, "seconds"),
        new("ExporterAbsent", "clusters", 3, 100_000, "clusters", Whole: true),
        .. from kind in ConditionKind.All
        let threshold = kind.Ticket?.Threshold
        where threshold is not null
        select new RuleThreshold(kind.ShortName, threshold.Name, threshold.Min, threshold.Max, threshold.Unit),
    ];
}
