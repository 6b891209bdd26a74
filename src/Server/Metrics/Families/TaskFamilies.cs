using Clustermgr.Analysis;
using Clustermgr.Formatting;
using Clustermgr.Sources.Switches;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class TaskFamilies
{
    /// <summary>The switch states that are also exported as 0. Any other state is exported only as 1.</summary>
    private static readonly string[] States = ["enabled", "disabled", "unknown"];

    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_task_switch",
            "task state",
            "1 for the current state of a background task's on/off switch, 0 for the other states.",
            "/config/get. A switch is `enabled` if it is set to `true`, and `disabled` if it is set to `false` or "
                + "`Disable`. CubeFS ignores any other value, so the state is then `ineffective`. The switch "
                + "vol_inspect from CubeFS's manual is always `ineffective`: the correct name is volume_inspect. The "
                + "states `ineffective` and `unset` are left out while their value is 0. If the exporter cannot read "
                + "a switch, it reports only the state `unknown`. Absent for an unset switch that your version of "
                + "CubeFS does not use, such as shard_disk_repair up to v3.5.3.",
            analysis => TaskSwitches.GetPresent(analysis.Snapshot),
            (lines, record) =>
            {
                var state = LabelNames.ToLabel(TaskSwitches.GetState(record.Key, record.Reading));
                string[] candidates =
                    state == "unknown" ? [state]
                    : States.Contains(state) ? States
                    : [.. States, state];
                foreach (var candidate in candidates)
                {
                    lines.Add(candidate == state, record.Key, candidate);
                }
            }
        ),
        Each(
            "clustermgr_task_switch_expected",
            "task",
            "1 if the exporter's configuration expects the switch to be enabled, 0 if disabled.",
            "Absent if the configuration does not list the task.",
            analysis => analysis.Snapshot.Switches,
            (lines, record) => lines.Add(record.Expected, record.Key)
        ),
        PerCluster(
            "clustermgr_linearizable_read_up",
            "1 if the exporter's last linearizable read, which needs a quorum, succeeded, 0 if not.",
            "/config/get. This is the only reliable test of the quorum. Absent until a read has shown "
                + "whether there is a quorum.",
            analysis => analysis.Snapshot.LinearizableReadUp
        ),
    ];
}
