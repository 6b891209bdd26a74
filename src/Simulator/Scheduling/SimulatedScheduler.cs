namespace ClustermgrSimulator.Scheduling;

/// <summary>The jobs of one disk that is repaired or dropped.</summary>
internal sealed class DiskJobs(Disk disk, string task, int total, DateTimeOffset began)
{
    public Disk Disk => disk;

    /// <summary>disk_repair or disk_drop.</summary>
    public string Task => task;

    public int Total => total;

    public int Done { get; set; }

    /// <summary>When the last job finished; until then, when the first one began.</summary>
    public DateTimeOffset LastAt { get; set; } = began;
}

/// <summary>
/// The schedulers of a cluster, as one: they take up broken disks, move the units of their volumes one by one, and end
/// the repair, as real ones were observed to. Not thread-safe: the cluster's gate guards it.
/// </summary>
internal sealed class SimulatedScheduler(SimulationState state)
{
    /// <summary>Its name among the services.</summary>
    public const string Service = "SCHEDULER";

    public const string Repair = "disk_repair",
        Drop = "disk_drop";

    private static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(1);

    /// <summary>The time from a broken disk to its repair, and from the last job to the end of the repair.</summary>
    private static readonly TimeSpan StepDelay = TimeSpan.FromSeconds(4);

    private readonly Dictionary<uint, DateTimeOffset> _brokenSince = [];

    public List<DiskJobs> Jobs { get; } = [];

    public SchedulerFault Fault { get; set; }

    /// <summary>True when no job makes progress.</summary>
    public bool Stalled { get; set; }

    /// <summary>Errors of shard repair per second.</summary>
    public double ErrorsPerSecond { get; set; }

    public double Errors { get; private set; }

    /// <summary>Whether a blob cannot be rebuilt. The scheduler tries it again every ten minutes.</summary>
    public bool LosesBlobs { get; set; }

    public double LostBlobErrors { get; private set; }

    /// <summary>Each deletion on a volume with a broken disk fails until the repair ends.</summary>
    public long DeletionErrors { get; private set; }

    /// <summary>Whether the switch of a task enables it, as the scheduler reads it.</summary>
    public bool IsEnabled(string task) => state.Switches.GetValueOrDefault(task) == "true";

    /// <summary>The first registered instance leads, by its configuration.</summary>
    public bool IsLeaderUp => state.Services.Find(service => service.Name == Service) is { Online: true };

    /// <summary>Starts the periodic work.</summary>
    public void Start() => state.Clock.Schedule(TickInterval, Work);

    private void Work()
    {
        Start();
        if (!IsLeaderUp)
        {
            return; // no other takes over
        }
        Errors += ErrorsPerSecond * TickInterval.TotalSeconds;
        LostBlobErrors += LosesBlobs ? TickInterval / TimeSpan.FromMinutes(10) : 0;
        DeletionErrors += state.Inventory.Disks.Any(disk =>
            disk.Status is SimulatedDiskStatus.Broken or SimulatedDiskStatus.Repairing
        )
            ? 1
            : 0;
        TakeUp();
        Jobs.RemoveAll(jobs => GetTask(jobs.Disk) != jobs.Task);
        foreach (var disk in state.Inventory.Disks)
        {
            if (GetTask(disk) is { } task && !Jobs.Exists(jobs => jobs.Disk == disk))
            {
                var units = state.Volumes.GetVolumesOn(disk).Count();
                Jobs.Add(new DiskJobs(disk, task, Math.Max(1, units), state.Now));
            }
        }
        // One disk of each task at a time; the others wait.
        var active = Jobs.DistinctBy(jobs => jobs.Task).ToList();
        Jobs.Except(active).ToList().ForEach(jobs => jobs.LastAt = state.Now);
        active.ForEach(Advance);
    }

    /// <summary>The task that a disk needs; null for none.</summary>
    private static string? GetTask(Disk disk) =>
        disk switch
        {
            { Status: SimulatedDiskStatus.Repairing } => Repair,
            { Status: SimulatedDiskStatus.Normal, Dropping: true } => Drop,
            _ => null,
        };

    /// <summary>Takes up one broken disk at a time; the others wait.</summary>
    private void TakeUp()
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

    /// <summary>Jobs that run are done whatever the switch says; only the last step needs it.</summary>
    private void Advance(DiskJobs jobs)
    {
        if (jobs.Done < jobs.Total)
        {
            var every = state.Options.Timings.RepairJob;
            while (!Stalled && jobs.Done < jobs.Total && state.Now - jobs.LastAt >= every)
            {
                jobs.LastAt += every;
                jobs.Done += state.Volumes.MoveOne(jobs.Disk, state.Inventory) ? 1 : 0;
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
