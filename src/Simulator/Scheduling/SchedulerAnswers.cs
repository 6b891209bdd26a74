namespace ClustermgrSimulator.Scheduling;

/// <summary>Builds the responses of a simulated scheduler.</summary>
internal sealed class SchedulerAnswers(SimulationState state)
{
    private const int Minutes = TaskCounts.Minutes;
    private const int MebibytesPerJob = 12;
    private const long DeletionDelaySeconds = 72 * 3600;

    private static readonly string NoCounts = $"[{string.Join(' ', Enumerable.Repeat("0", Minutes))}]";
    private static readonly string NoBytes = $"[{string.Join(' ', Enumerable.Repeat("0.000B", Minutes))}]";

    private SimulatedScheduler Scheduler => state.Scheduler;

    /// <summary>v3.2 serves /stats/leader as /leader/stats.</summary>
    private string LeaderPath => state.Options.Has(Difference.OldLeaderPath) ? "/leader/stats" : "/stats/leader";

    /// <summary>During a repair or drop, the leading scheduler lists its tasks in clustermgr for each
    /// /stats.</summary>
    private bool WaitsForClustermgr =>
        Scheduler.Jobs.Count > 0 && state.Raft.ServingLeader?.Faults.Delay != TimeSpan.Zero;

    /// <returns>Null if the request gets no response.</returns>
    public SimulatedAnswer? Create(SimulatedService service, SimulatedRequest request) =>
        request.Path switch
        {
            "/manual/migrate/task/add" when request.Method == "POST" => request.Fields.GetNumber("vuid") is null
                ? SimulatedAnswer.IllegalArguments
                : SimulatedAnswer.Empty(200),
            "/stats" => CreateStats(service),
            "/metrics" => ListMetrics(service),
            var path when path != LeaderPath => SimulatedAnswer.UnknownPath,
            _ => Scheduler.Leader is { Online: true } ? CreateStats(Scheduler.Leader) : SimulatedAnswer.Empty(502),
        };

    /// <summary>Builds the /stats response. Only the leading scheduler reports disk and volume tasks.</summary>
    private SimulatedAnswer? CreateStats(SimulatedService service)
    {
        var leads = service == Scheduler.Leader;
        if (leads && WaitsForClustermgr)
        {
            return null;
        }
        var blobnode = new JsonObject();
        if (leads)
        {
            blobnode["disk_repair"] = CreateDiskTask(
                SimulatedScheduler.Repair,
                "repairing_disks",
                "repaired_tasks_cnt"
            );
            blobnode["disk_drop"] = CreateDiskTask(SimulatedScheduler.Drop, "dropping_disks", "dropped_tasks_cnt");
            blobnode["balance"] = CreateTask(Scheduler.IsEnabled("balance"), 0);
            blobnode["manual_migrate"] = CreateTask(null, 0);
            blobnode["volume_inspect"] = new JsonObject
            {
                ["enable"] = Scheduler.IsEnabled("volume_inspect"),
                ["finished_per_min"] = NoCounts,
                ["time_out_per_min"] = NoCounts,
            };
        }
        var reports = leads || !state.Options.Has(Difference.FollowerReportsNulls);
        foreach (var task in (string[])[BackgroundWork.Repair, BackgroundWork.Delete])
        {
            blobnode[task] = reports ? CreateMessageTask(service, task) : null;
        }

        return SimulatedAnswer.Json(
            state.Options.Has(Difference.TasksAtTopLevel)
                ? blobnode
                : new JsonObject
                {
                    ["blobnode"] = blobnode,
                    ["shard"] = new JsonObject { ["shard_disk_repair"] = null },
                }
        );
    }

    private SimulatedAnswer ListMetrics(SimulatedService service)
    {
        var text = $"process_start_time_seconds {service.StartedAt?.ToUnixTimeSeconds() ?? 1}\n";
        if (service == Scheduler.Leader)
        {
            text += string.Concat(
                Scheduler.Finished.Select(task =>
                    $"scheduler_task_data_size{{kind=\"success\",task_type=\"{task.Key}\"}} "
                    + $"{((long)task.Value.Count * MebibytesPerJob) << 20}\n"
                )
            );
            text +=
                FormatLag(
                    BackgroundWork.Delete,
                    state.Work.IsBusy ? state.Work.DeletionsPerSecond * DeletionDelaySeconds / 2 : 0
                ) + FormatLag(BackgroundWork.Repair, 0);
            text += $"kafka_topic_partition_offset{{type=\"consume\"}} {state.Work.ReportedOffset}\n";
            text +=
                "scheduler_task_shard_cnt{kind=\"success\",task_type=\"delete\"} "
                + $"{state.Work.GetCounts(service.Host, BackgroundWork.Delete).Successes}\n";
        }
        text += Format(BackgroundWork.Delete, "delete") + Format(BackgroundWork.Repair, BackgroundWork.Repair);
        return new(200, "text/plain", Encoding.UTF8.GetBytes(text));

        static string FormatLag(string topic, long each) =>
            string.Concat(
                Enumerable
                    .Range(0, 2)
                    .Select(partition =>
                        $"kafka_topic_partition_consume_lag{{partition=\"{partition}\",topic=\"{topic}\"}} {each}\n"
                    )
            );

        string Format(string task, string label) =>
            $"scheduler_task_shard_cnt{{cluster_id=\"{state.Options.ClusterId}\",kind=\"failed\","
            + $"task_type=\"{label}\"}} {CreateMessageTask(service, task)["total_err_cnt"]}\n";
    }

    private JsonObject CreateDiskTask(string task, string disks, string done)
    {
        var jobs = Scheduler.Jobs.FindAll(job => job.Task == task);
        var stats = CreateTask(
            Scheduler.IsEnabled(task),
            jobs.Sum(job => job.Total - job.Done),
            new(disks, new JsonArray([.. jobs.Select(job => (JsonNode)job.Disk.Id)])),
            new("total_tasks_cnt", jobs.Sum(job => job.Total)),
            new(done, CountDone(task, jobs))
        );
        var minute = state.Now.ToUnixTimeSeconds() / 60;
        var moved =
            from age in Enumerable.Range(0, Minutes).Reverse()
            select MebibytesPerJob * Scheduler.Finished[task].Count(at => at.ToUnixTimeSeconds() / 60 == minute - age);
        var sizes = moved.Select(size => size < 1024 ? $"{size}.000MB" : $"{size / 1024}.000GB");
        stats["stats_per_min"]!["data_amount_byte"] = $"[{string.Join(' ', sizes)}]";
        return stats;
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

    private JsonObject CreateMessageTask(SimulatedService service, string task)
    {
        // Every scheduler reports these errors, besides those of its own messages.
        var (errors, lost) =
            task == BackgroundWork.Repair
                ? ((long)Scheduler.Errors, (long)Math.Ceiling(Scheduler.LostBlobErrors))
                : (Scheduler.DeletionErrors, 0);
        var counts = state.Work.GetCounts(service.Host, task);
        var byText = counts.Errors.ToDictionary();
        byText[BackgroundWork.LostBlob] = byText.GetValueOrDefault(BackgroundWork.LostBlob) + lost;
        var total = byText.Values.Sum();
        var texts =
            from error in byText
            where error.Value > 0
            orderby error.Value descending
            select (JsonNode)
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{error.Key}: {100.0 * error.Value / total:F2}%[{error.Value}]"
                );
        return new()
        {
            ["enable"] = Scheduler.IsEnabled(task),
            ["success_per_min"] = $"[{string.Join(' ', counts.GetPerMinute(state.Now, hasFailed: false))}]",
            ["failed_per_min"] = $"[{string.Join(' ', counts.GetPerMinute(state.Now, hasFailed: true))}]",
            ["total_err_cnt"] = errors + total,
            ["err_stats"] = total == 0 ? null : new JsonArray([.. texts]),
        };
    }
}
