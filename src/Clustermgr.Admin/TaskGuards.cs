using Clustermgr.Analysis;
using Clustermgr.Formatting;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin;

/// <summary>Checks whether a task switch may be set. clustermgr itself stores any value under any key.</summary>
public static class TaskGuards
{
    public static GuardResult Set(string key, bool enable)
    {
        if (key == TaskSwitches.Misspelled)
        {
            return GuardResult.Refused(
                $"no version of CubeFS reads {key}, whatever its documentation says; volume_inspect is meant"
            );
        }
        if (!TaskSwitches.Settable.Contains(key))
        {
            return GuardResult.Refused(
                $"{Quoted.From(key)} is not a switch that any version "
                    + $"reads{WordSuggestion.Hint(key, TaskSwitches.Settable).TrimEnd('?')}",
                forcible: true
            );
        }
        if (DescribeVersions(key) is { Length: > 0 } since)
        {
            return new GuardResult([], [$"{key} is read {since}; other versions store it and do not read it"]);
        }
        return enable && key == "blob_delete"
            ? new GuardResult([], ["blob_delete deletes data for good"])
            : GuardResult.Allowed;
    }

    /// <summary>Returns a warning if the exporter's configuration expects the opposite switch state, or "".</summary>
    public static string DescribeExpectation(string key, bool enable, ClusterAnalysis analysis) =>
        analysis.Snapshot.Switches.FirstOrDefault(entry => entry.Key == key)?.Expected is { } expected
        && expected != enable
            ? $"the configuration expects it to be {(expected ? "enabled" : "disabled")}: change it there too, "
                + "or the ticket TaskSwitchUnexpected follows"
            : "";

    /// <summary>Returns a warning about the disk repairs or drops that disabling a task would stall, or "".</summary>
    public static string DescribeWaitingDisks(string key, ClusterAnalysis analysis)
    {
        var idcs = analysis.Storage.LeaderStat?.Blobnodes?.Idcs ?? [];
        return key switch
        {
            "disk_repair" when idcs.Sum(idc => (double?)idc.Broken + idc.Repairing) is > 0 and { } broken =>
                $"{Pluralizer.Count(broken, "disk", "is")} broken or repairing, and will not be repaired meanwhile",
            "disk_drop" when idcs.Sum(idc => (double?)idc.Dropping) is > 0 and { } dropping =>
                $"{Pluralizer.Count(dropping, "disk", "is")} being dropped, and will not be emptied meanwhile",
            _ => "",
        };
    }

    /// <summary>Describes which CubeFS versions read a switch; "" if all versions do.</summary>
    public static string DescribeVersions(string key) =>
        key switch
        {
            "data_inspect" => "from v3.4.0 on",
            TaskReading.ShardDiskRepair => "from v3.6.0 on",
            "shard_node_blob_delete" or "shard_node_slice_repair" => "by master only",
            _ => "",
        };
}
