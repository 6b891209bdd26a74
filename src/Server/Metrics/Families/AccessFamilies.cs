using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class AccessFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Lines(
            "clustermgr_client_requests_total",
            "operation result",
            "Writes and reads of clients since the exporter started, by result.",
            "/metrics of the access services. Requests that end with 4xx are left out. `result` is `succeeded`, "
                + "`failed` or cut_short. cut_short is a read that ended early without a sign of a fault, such as a "
                + "canceled download. Absent unless the exporter reads an access service's metrics.",
            (lines, analysis) =>
            {
                if (analysis.Clients.Requests.Measured.IsEmpty)
                {
                    return;
                }
                var (writes, reads, cutShort) = analysis.Clients.Requests.Total;
                lines.Add(writes.Succeeded, "write", "succeeded");
                lines.Add(writes.Failed, "write", "failed");
                lines.Add(reads.Succeeded, "read", "succeeded");
                lines.Add(reads.Failed, "read", "failed");
                lines.Add(cutShort, "read", "cut_short");
            }
        ),
        Lines(
            "clustermgr_client_deletions_total",
            "result",
            "Deletions of clients since the exporter started, by result.",
            "`result` is `succeeded` or `failed`. An answer 226, for a deletion of which a part failed, counts as "
                + "failed. Absent like clustermgr_client_requests_total.",
            (lines, analysis) =>
            {
                if (analysis.Clients.Requests is { Measured.IsEmpty: false, Deletions: var deletions })
                {
                    lines.Add(deletions.Succeeded, "succeeded");
                    lines.Add(deletions.Failed, "failed");
                }
            }
        ),
        new(
            new Family(
                "clustermgr_client_request_duration_seconds",
                "cluster operation",
                "Duration of the writes and reads of clients since the exporter started.",
                "From CubeFS v3.6.0, the time that a request spends on blobnodes. Before, the time of the whole "
                    + "response. Absent until an access service reports a duration: see "
                    + "[slow clients](alerting-reference.md#slow-clients).",
                MetricType.Histogram
            ),
            (lines, analysis) =>
            {
                if (analysis.Clients.Requests.Latency.Total is { IsEmpty: false } total)
                {
                    lines.Add(total.Writes, "write");
                    lines.Add(total.Reads, "read");
                }
            }
        ),
        Each(
            "clustermgr_access_state_info",
            "host state",
            "Each access service that is faulty or cannot be fully measured, at most 64.",
            "`state` is `failing` (its requests fail), `down`, `unmeasured` (not read yet), load_balancer (several "
                + "processes answer at this address), `unusable` (its request counters are incomplete), `shared` (it "
                + "also serves other clusters) or other_cluster (it does not serve this cluster).",
            analysis =>
                analysis
                    .Snapshot.Access.All.Select(access =>
                        (access.Name, State: analysis.Clients.Requests.GetState(access))
                    )
                    .Where(access => access.State != AccessState.Healthy)
                    .OrderBy(access => access.State)
                    .Take(Thresholds.MaxServiceRows),
            (lines, access) => lines.Add(true, access.Name, LabelNames.ToLabel(access.State))
        ),
    ];
}
