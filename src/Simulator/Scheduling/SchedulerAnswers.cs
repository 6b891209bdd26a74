namespace ClustermgrSimulator.Scheduling;

internal static class SchedulerAnswers
{
    private const int Minutes = 20;

    private static readonly string NoCounts = $"[{string.Join(' ', Enumerable.Repeat("0", Minutes))}]";
    private static readonly string NoBytes = $"[{string.Join(' ', Enumerable.Repeat("0.000B", Minutes))}]";

    /// <summary>Builds a scheduler's response. Returns null if the scheduler is hung.</summary>
    /// <param name="version">v3.2 serves /stats/leader as /leader/stats.</param>
    public static SimulatedAnswer? Create(
        SimulatedScheduler scheduler,
        SimulatedRequest request,
        bool leads,
        ServerVersion version
    ) =>
        scheduler.Fault switch
        {
            SchedulerFault.Hang => null,
            SchedulerFault.Redirect => SimulatedAnswer.Empty(302) with { Location = "http://10.9.9.9:9800/stats" },
            _ when request is { Method: "POST", Path: "/manual/migrate/task/add" } => request.Fields.GetNumber("vuid")
                is null
                ? SimulatedAnswer.IllegalArguments
                : SimulatedAnswer.Empty(200),
            _ when request.Path == "/stats" => CreateStats(scheduler, leads),
            _ when request.Path != (version == ServerVersion.V32 ? "/leader/stats" : "/stats/leader") =>
                SimulatedAnswer.UnknownPath,
            _ when scheduler.IsLeaderUp => CreateStats(scheduler, leads: true),
            _ => SimulatedAnswer.Empty(502),
        };

    /// <summary>Builds the /stats response. Only the leading scheduler reports disk and volume tasks.</summary>
    private static SimulatedAnswer CreateStats(SimulatedScheduler scheduler, bool leads)
    {
        var blobnode = new JsonObject();
        if (leads)
        {
            blobnode["disk_repair"] = CreateDiskTask(
                scheduler,
                SimulatedScheduler.Repair,
                "repairing_disks",
                "repaired_tasks_cnt"
            );
            blobnode["disk_drop"] = CreateDiskTask(
                scheduler,
                SimulatedScheduler.Drop,
                "dropping_disks",
                "dropped_tasks_cnt"
            );
            blobnode["balance"] = CreateTask(scheduler.IsEnabled("balance"), 0);
            blobnode["manual_migrate"] = CreateTask(null, 0);
            blobnode["volume_inspect"] = new JsonObject
            {
                ["enable"] = scheduler.IsEnabled("volume_inspect"),
                ["finished_per_min"] = NoCounts,
                ["time_out_per_min"] = NoCounts,
            };
        }
        blobnode["shard_repair"] = CreateMessageTask(
            scheduler.IsEnabled("shard_repair"),
            (long)scheduler.Errors,
            (long)Math.Ceiling(scheduler.LostBlobErrors)
        );
        blobnode["blob_delete"] = CreateMessageTask(scheduler.IsEnabled("blob_delete"), scheduler.DeletionErrors);
        return SimulatedAnswer.Json(
            new JsonObject
            {
                ["blobnode"] = blobnode,
                ["shard"] = new JsonObject { ["shard_disk_repair"] = null },
            }
        );
    }

    private static JsonObject CreateDiskTask(SimulatedScheduler scheduler, string task, string disks, string done)
    {
        var jobs = scheduler.Jobs.FindAll(job => job.Task == task);
        return CreateTask(
            scheduler.IsEnabled(task),
            jobs.Sum(job => job.Total - job.Done),
            new(disks, new JsonArray([.. jobs.Select(job => (JsonNode)job.Disk.Id)])),
            new("total_tasks_cnt", jobs.Sum(job => job.Total)),
            new(done, CountDone(task, jobs))
        );
    }

    /// <summary>Imitates the scheduler's miscounts: all jobs of a queued drop count as done, and a repair starts at
    /// -1.</summary>
    private static int CountDone(string task, List<DiskJobs> jobs) =>
        task == SimulatedScheduler.Drop ? jobs.Sum(job => job == jobs[0] ? job.Done : job.Total)
        : jobs.Count > 0 && jobs[0].Done == 0 ? -1
        : jobs.Sum(job => job.Done);

    /// <summary>Builds a task's statistics. Of the remaining jobs, two are running, one is finishing, and the rest are
    /// preparing.</summary>
    private static JsonObject CreateTask(bool? enabled, int left, params KeyValuePair<string, JsonNode?>[] disks)
    {
        var working = Math.Min(left, 2);
        var finishing = Math.Min(left - working, 1);
        return new JsonObject([
            new("enable", enabled),
            .. disks,
            new("preparing_cnt", left - working - finishing),
            new("worker_doing_cnt", working),
            new("finishing_cnt", finishing),
            new(
                "stats_per_min",
                new JsonObject
                {
                    ["finished_cnt"] = NoCounts,
                    ["shard_cnt"] = NoCounts,
                    ["data_amount_byte"] = NoBytes,
                }
            ),
        ]).OmitNulls();
    }

    private static JsonObject CreateMessageTask(bool enabled, long errors, long lost = 0) =>
        new()
        {
            ["enable"] = enabled,
            ["success_per_min"] = NoCounts,
            ["failed_per_min"] = NoCounts,
            ["total_err_cnt"] = errors + lost,
            ["err_stats"] = lost == 0 ? null : new JsonArray($"shard may be lost: 100.00%[{lost}]"),
        };
}
