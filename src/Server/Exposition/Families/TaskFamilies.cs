using Clustermgr.Analysis;
using Clustermgr.Client;
using Clustermgr.Sources.Switches;
using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class TaskFamilies
{
    /// <summary>The switch states that are also exported as 0. Any other state is exported only as 1.</summary>
    private static readonly string[] States = ["enabled", "disabled", "unknown"];

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_task_switch",
            "task state",
            "State set: the state of the task's switch is 1, the others 0.",
            "/config/get. Only the exact value true enables a task; false and Disable disable it; the server stores "
                + "any other value, but ignores it (ineffective), and it never reads the key vol_inspect. ineffective "
                + "and unset are present only while their value is 1. If the "
                + "switch was not read, or the reading is stale, only unknown is present. Absent while unset: "
                + "vol_inspect, and up to v3.5.3 shard_disk_repair and shard_node_blob_delete, which those releases "
                + "do not have. Switches are read every task_interval; in a healthy cluster, enabled ones whose "
                + "task runs are read every five minutes.",
            analysis => TaskSwitches.GetPresent(analysis.Snapshot),
            (lines, record) =>
            {
                var state = LabelNames.ToLabel(TaskSwitches.GetState(record.Key, record.Reading));
                foreach (var candidate in state == "unknown" ? [state] : States.Union([state]))
                {
                    lines.Add(candidate == state, record.Key, candidate);
                }
            }
        ),
        Each(
            "clustermgr_task_switch_expected",
            "task",
            "1 if the exporter's configuration expects the switch to be enabled, 0 if disabled.",
            "Absent if the configuration does not mention it.",
            analysis => analysis.Snapshot.Switches,
            (lines, record) => lines.Add(record.Expected, record.Key)
        ),
        PerCluster(
            "clustermgr_linearizable_read_up",
            "1 if the last linearizable read reached a quorum, 0 if not.",
            "/config/get, the only reliable probe of the quorum. Absent before the first conclusive read.",
            analysis => analysis.Snapshot.LinearizableReadUp
        ),
    ];
}
