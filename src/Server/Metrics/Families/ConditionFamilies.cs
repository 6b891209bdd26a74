using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Status.Documents;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class ConditionFamilies
{
    private const string Labels = "condition member peer host idc task disk_id";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_condition",
            Labels,
            "Whether the exporter sees a symptom, such as quorum_lost: 0 no, 1 yes, 2 it cannot tell.",
            "Most conditions are left out while their value is 0, but quorum_lost and a few others are not. If one "
                + "exporter reports 0 and another 1, the alert rules use 0, because the second exporter may just be "
                + "partitioned. Absent until every member was polled.",
            analysis =>
                analysis.Diagnosis.Conditions.Where(condition =>
                    condition.State != ConditionState.No
                    || condition.Subject != Subject.Cluster
                    || condition.Kind.IsAlwaysExported
                ),
            (lines, condition) => lines.Add((long)condition.State, GetLabels(condition))
        ),
        new(
            // Declared as a gauge: OpenMetrics strips "_info" from an info metric, so the name would collide with
            // clustermgr_condition.
            new Family(
                "clustermgr_condition_info",
                $"cluster {Labels} title text",
                "Description of each active condition.",
                "If the condition can no longer be checked, the series "
                    + "stays, and its text says when the condition was last seen."
            ),
            (lines, analysis) =>
            {
                foreach (var text in ConditionText.List(analysis))
                {
                    lines.Add(true, [.. GetLabels(text.Condition), text.Title, text.Text]);
                }
            }
        ),
        Lines(
            "clustermgr_command_info",
            "program flags",
            "How to run clustermgr-exporter for this cluster. Alerts use these labels to suggest complete "
                + "commands.",
            "In Kubernetes, `program` begins with `kubectl exec`. Always present.",
            (lines, analysis) => lines.Add(true, CommandText.Call, analysis.Snapshot.Settings.CommandFlags)
        ),
        Each(
            "clustermgr_condition_impact",
            "condition",
            "Impact of the incident that the condition belongs to, from 1 (none) to 6 (data is at risk).",
            "See clustermgr_incident for what 1 to 6 mean. A condition without an incident has the value 2 "
                + "(degraded).",
            analysis => ConditionText.GetImpacts(ConditionText.List(analysis)),
            (lines, worst) => lines.Add(ToNumber(worst.Value), worst.Key.Name)
        ),
        Each(
            "clustermgr_incident",
            "cause harm title",
            "Each current incident. The value is its impact, from 1 (none) to 6 (the worst).",
            "The label `harm` names the impact. 6: data is at risk, 5: no client can write or read, 4: some clients "
                + "cannot, 3: clients are at risk, 2: degraded, 1: no client impact.",
            analysis => analysis.Snapshot.PolledOnce ? analysis.AllMembersIfMajority.Incidents : [],
            (lines, incident) =>
                lines.Add(
                    ToNumber(incident.Impact),
                    incident.Cause.Name,
                    LabelNames.ToLabel(incident.Impact),
                    incident.Title
                )
        ),
    ];

    public static long ToNumber(Impact impact) => 1 + (long)Impact.None - (long)impact;

    private static string[] GetLabels(Condition condition)
    {
        var (member, peer, host, idc, task, disk) = condition.Subject;
        return [condition.Kind.Name, member, peer, host, idc, task, disk];
    }
}
