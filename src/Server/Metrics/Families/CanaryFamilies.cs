using Clustermgr.Analysis;
using Clustermgr.Formatting;
using Clustermgr.Sources.Canary;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class CanaryFamilies
{
    private const string Labels = "host endpoint";

    private const string Absent =
        "`host` is the access service, and `endpoint` is `put`, `get` or `delete`. Absent until a canary has sent a "
        + "request.";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_canary_success",
            Labels,
            "1 if the canary's last request to the access service worked, 0 if not.",
            Absent,
            GetSteps,
            (lines, step) => lines.Add(step.Last.All(last => last.Error.Length == 0), step.Access, step.Name)
        ),
        Each(
            "clustermgr_canary_duration_seconds",
            Labels,
            "Duration of the canary's last request, answered or not.",
            Absent,
            GetSteps,
            (lines, step) => lines.Add(step.Last.Max(last => last.Took.TotalSeconds), step.Access, step.Name)
        ),
        Each(
            "clustermgr_canary_last_success_timestamp_seconds",
            Labels,
            "Unix time of the canary's last successful request.",
            "Absent until a request has worked.",
            GetSteps,
            (lines, step) => lines.Add(SampleValue.Time(step.LastSuccess), step.Access, step.Name)
        ),
        Each(
            "clustermgr_canary_certificate_expiry_timestamp_seconds",
            "host",
            "Unix time at which the TLS certificate of the access service expires.",
            "Absent unless a canary connects over TLS.",
            analysis => analysis.Snapshot.Canaries,
            (lines, canary) => lines.Add(SampleValue.Time(canary.Certificate?.ExpiresAt), canary.Access)
        ),
        Each(
            "clustermgr_canary_certificate_lifetime_seconds",
            "host",
            "Total validity period of the TLS certificate of the access service.",
            "Absent unless a canary connects over TLS.",
            analysis => analysis.Snapshot.Canaries,
            (lines, canary) => lines.Add(canary.Certificate?.Lifetime.TotalSeconds, canary.Access)
        ),
    ];

    /// <summary>Returns one row per access service and step (put, get, delete), with the last attempt of each code
    /// mode.</summary>
    private static IEnumerable<(
        string Access,
        string Name,
        List<CanaryAttempt> Last,
        DateTimeOffset? LastSuccess
    )> GetSteps(ClusterAnalysis analysis) =>
        from canary in analysis.Snapshot.Canaries
        from step in (IEnumerable<(CanaryStep Step, IEnumerable<CanaryHistory> Histories)>)
            [
                (CanaryStep.Put, canary.Tries.Select(tries => tries.Put)),
                (CanaryStep.Get, canary.Tries.Select(tries => tries.Get)),
                (CanaryStep.Delete, [canary.Delete]),
            ]
        let last = step.Histories.Select(history => history.Last).OfType<CanaryAttempt>().ToList()
        where last.Count > 0
        select (
            canary.Access,
            LabelNames.ToLabel(step.Step),
            last,
            analysis.Snapshot.ToWallClock(step.Histories.Max(history => history.LastSuccess))
        );
}
