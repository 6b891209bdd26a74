namespace ClustermgrSimulator.Scheduling;

/// <summary>The progress of one disk's repair or drop. Each job moves one volume unit.</summary>
internal sealed class DiskJobs(Disk disk, string task, int total, DateTimeOffset began)
{
    public Disk Disk => disk;

    /// <summary>Either "disk_repair" or "disk_drop".</summary>
    public string Task => task;

    public int Total => total;

    public int Done { get; set; }

    /// <summary>The job that finishes next; null if none is prepared.</summary>
    public UnitMove? Prepared { get; set; }

    /// <summary>When the latest job finished, or when the work began if none has finished yet.</summary>
    public DateTimeOffset LastAt { get; set; } = began;
}

/// <summary>Simulates all schedulers of a cluster as one: it picks up broken disks, moves their volume units one by
/// one, and marks the disks repaired. Not thread-safe: guarded by the cluster's lock.</summary>
internal sealed class SimulatedScheduler(SimulationState state)
{
    /// <summary>The name under which schedulers register with clustermgr.</summary>
    public const string Service = "SCHEDULER";

    public const string Repair = "disk_repair",
        Drop = "disk_drop";

    private static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(1);

    /// <summary>The delay before a broken disk's repair starts, and between its last job and the status
    /// "repaired".</summary>
    private static readonly TimeSpan StepDelay = TimeSpan.FromSeconds(4);

    private readonly Dictionary<uint, DateTimeOffset> _brokenSince = [];

    public List<DiskJobs> Jobs { get; } = [];

    /// <summary>When each finished job ended, by task. Each moves the same number of bytes.</summary>
    public Dictionary<string, List<DateTimeOffset>> Finished { get; } = new() { [Repair] = [], [Drop] = [] };

    /// <summary>True to stop all progress of repairs and drops.</summary>
    public bool Stalled { get; set; }

    /// <summary>The rate at which shard repairs fail.</summary>
    public double ErrorsPerSecond { get; set; }

    public double Errors { get; private set; }

    /// <summary>Whether a blob cannot be rebuilt. The scheduler retries it, and counts an error, every four
    /// minutes.</summary>
    public bool LosesBlobs { get; set; }

    public double LostBlobErrors { get; private set; }

    /// <summary>The number of failed blob deletions. Deletions on a volume with a broken disk fail until the repair
    /// ends.</summary>
    public long DeletionErrors { get; private set; }

    /// <summary>Whether a task's switch is on. The scheduler accepts only the exact value "true".</summary>
    public bool IsEnabled(string task) => state.Switches.GetValueOrDefault(task) == "true";

    /// <summary>The leading scheduler is fixed by configuration: here, the first instance.</summary>
    public SimulatedService? Leader => state.Services.Find(service => service.Name == Service);

    public void Start() => state.Clock.Schedule(TickInterval, Work);

    private void Work()
    {
        Start();
        if (!state.Services.Exists(service => service is { Name: Service, Online: true }))
        {
            return;
        }
        Errors += ErrorsPerSecond * TickInterval.TotalSeconds;
        LostBlobErrors += LosesBlobs ? TickInterval / TimeSpan.FromMinutes(4) : 0;
        DeletionErrors += state.Inventory.Disks.Any(disk =>
            disk.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing
        )
            ? 1
            : 0;
        if (Leader is not { Online: true })
        {
            return; // followers only delete blobs and repair shards
        }
        StartNextRepair();
        Jobs.RemoveAll(jobs => GetTask(jobs.Disk) != jobs.Task);
        foreach (var disk in state.Inventory.Disks)
        {
            if (GetTask(disk) is { } task && !Jobs.Exists(jobs => jobs.Disk == disk))
            {
                var units = state.Volumes.GetVolumesOn(disk).Count();
                Jobs.Add(new DiskJobs(disk, task, Math.Max(1, units), state.Now));
            }
        }
        // Each task works on one disk at a time; the other disks wait.
        var active = Jobs.DistinctBy(jobs => jobs.Task).ToList();
        Jobs.Except(active).ToList().ForEach(jobs => jobs.LastAt = state.Now);
        active.ForEach(Advance);
    }

    private static string? GetTask(Disk disk) =>
        disk switch
        {
            { Status: SimulatedDiskStatus.Repairing } => Repair,
            { Status: SimulatedDiskStatus.Normal, Dropping: true } => Drop,
            _ => null,
        };

    /// <summary>Starts the repair of the next broken disk, unless another repair is running.</summary>
    private void StartNextRepair()
    {
        foreach (var disk in state.Inventory.Disks)
        {
            if (disk.Status == SimulatedDiskStatus.Broken)
            {
                _brokenSince.TryAdd(disk.Id, state.Now);
            }
            else
            {
                _brokenSince.Remove(disk.Id);
            }
        }
        if (!IsEnabled(Repair) || state.Inventory.Disks.Exists(disk => disk.Status == SimulatedDiskStatus.Repairing))
        {
            return;
        }
        var next = state.Inventory.Disks.Find(disk =>
            _brokenSince.TryGetValue(disk.Id, out var since) && state.Now - since >= StepDelay
        );
        if (next is not null && state.Raft.Propose())
        {
            next.Status = SimulatedDiskStatus.Repairing;
        }
    }

    /// <summary>Advances a disk's jobs. Started jobs ignore the task switch; only the final status change needs it
    /// on.</summary>
    private void Advance(DiskJobs jobs)
    {
        if (jobs.Done < jobs.Total)
        {
            var every = state.Options.Timings.RepairJob;
            while (!Stalled && jobs.Done < jobs.Total && state.Now - jobs.LastAt >= every)
            {
                jobs.LastAt += every;
                var move = jobs.Prepared is { CanFinish: true }
                    ? jobs.Prepared
                    : state.Volumes.PrepareMove(jobs.Disk, state.Inventory);
                move?.Finish();
                Finished[jobs.Task].AddRange(move is null ? [] : [state.Now]);
                jobs.Done += move is not null || !state.Volumes.GetVolumesOn(jobs.Disk).Any() ? 1 : 0;
                jobs.Prepared = state.Volumes.PrepareMove(jobs.Disk, state.Inventory);
            }
            if (Stalled)
            {
                jobs.LastAt = state.Now;
            }
            return;
        }
        if (state.Now - jobs.LastAt < StepDelay || !IsEnabled(jobs.Task) || !state.Raft.Propose())
        {
            return;
        }
        (jobs.Disk.Status, jobs.Disk.Dropping) =
            jobs.Task == Repair
                ? (SimulatedDiskStatus.Repaired, jobs.Disk.Dropping)
                : (SimulatedDiskStatus.Dropped, false);
        Jobs.Remove(jobs);
    }
}
