using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Client;
using ClustermgrExporter.Documents;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class ConditionFamilies
{
    private const string Labels = "condition member peer host idc task disk_id";

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_condition",
            Labels,
            "Whether a condition holds: 0 no, 1 yes, 2 unknown to this exporter.",
            "condition is the name of an alert: quorum_lost is decided for QuorumLost. Where another exporter may "
                + "know better, the least value is the best view; other conditions are absent while they do not hold. "
                + "All are absent before every member was polled.",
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
                "Description of a condition that holds.",
                "Absent while no condition holds. If a condition becomes unknown, its last text stays, with the time of confirmation.",
                MetricType.Gauge
            ),
            (lines, scraped) =>
            {
                var analysis = scraped.Whole;
                foreach (var condition in analysis.Diagnosis.Holding.Where(condition => !condition.Sentences.IsEmpty))
                {
                    lines.Add(
                        true,
                        [.. GetLabels(condition), analysis.GetTitle(condition), analysis.Describe(condition)]
                    );
                }
                foreach (
                    var (condition, _, at) in analysis.Diagnosis.NoLongerKnown.Where(past =>
                        !past.Condition.Sentences.IsEmpty
                    )
                )
                {
                    var time = analysis.Snapshot.ToWallClock(at).ToString("HH:mm", CultureInfo.InvariantCulture);
                    var note = $" Last confirmed at {time} UTC.";
                    var text = Incident.Join(condition.Sentences, Incident.MaxDescription - note.Length) + note;
                    lines.Add(true, [.. GetLabels(condition), Incident.Shorten(condition.Title), text]);
                }
            }
        ),
        Lines(
            "clustermgr_command_info",
            "program flags",
            "How the commands in alerts run this program for this cluster.",
            "In Kubernetes, program has the kubectl exec form. Always present.",
            (lines, analysis) => lines.Add(true, CommandText.Call, analysis.Snapshot.Settings.CommandFlags)
        ),
        Each(
            "clustermgr_condition_impact",
            "condition",
            "The impact of the incident that a condition belongs to, as in clustermgr_incident.",
            "2 if it belongs to none. Absent unless the condition holds, or has been unknown since it held.",
            analysis =>
                analysis
                    .Whole.Diagnosis.Holding.Concat(
                        analysis.Whole.Diagnosis.NoLongerKnown.Select(past => past.Condition)
                    )
                    .Where(condition => !condition.Sentences.IsEmpty)
                    .GroupBy(
                        condition => condition.Kind,
                        condition => analysis.Whole.FindIncident(condition)?.Impact ?? Impact.LessRedundancy
                    ),
            (lines, impacts) => lines.Add(ToNumber(impacts.Min()), impacts.Key.Name)
        ),
        Each(
            "clustermgr_incident",
            "cause harm title",
            "What is broken, and its impact (the label harm), from 1 to 6.",
            "6: data is at risk, 5: no client can write or read, 4: some cannot, "
                + "3: clients are at risk, 2: degraded, 1: no "
                + "client impact. One for each cause; absent while nothing is wrong.",
            analysis => analysis.Snapshot.PolledOnce ? analysis.Whole.Incidents : [],
            (lines, incident) =>
                lines.Add(
                    ToNumber(incident.Impact),
                    incident.Cause,
                    LabelNames.ToLabel(incident.Impact),
                    incident.Title
                )
        ),
    ];

    private static long ToNumber(Impact impact) => 1 + (long)Impact.None - (long)impact;

    private static string[] GetLabels(Condition condition)
    {
        var (member, peer, host, idc, task, disk) = condition.Subject;
        return [condition.Kind.Name, member, peer, host, idc, task, disk];
    }
}
