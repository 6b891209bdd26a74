namespace ClustermgrSimulator.Storage;

/// <summary>The physical condition of a disk, independent of its status in clustermgr.</summary>
public enum DiskFault
{
    None,

    /// <summary>The disk returns I/O errors, so the blobnode reports it to clustermgr as broken.</summary>
    Failing,

    /// <summary>Writes never return, but the disk keeps the status normal and its heartbeats continue.</summary>
    Hung,
    Slow,
    Corrupt,

    /// <summary>Not a fault: the disk has ten times the usual load.</summary>
    Busy,
    Idle,

    /// <summary>The file system fails every write, with an error that CubeFS does not count as a broken disk.</summary>
    Damaged,

    /// <summary>The metadata hangs: no write succeeds, and none is in flight in an IO pool.</summary>
    Stuck,

    /// <summary>The disk is dead, but its blobnode has not used it since it started.</summary>
    Unnoticed,
}

/// <summary>The I/O counters of one disk, as its blobnode exposes them in /metrics.</summary>
internal sealed class Device
{
    private DateTimeOffset? _countedAt;
    private double _operations;
    private double _milliseconds;

    public DiskFault Fault { get; private set; }

    /// <summary>The time that an operation takes while the disk has no fault.</summary>
    public double UsualMilliseconds { get; private set; } = 8;

    public Inspection Inspection { get; } = new();

    private (double PerSecond, double Milliseconds, int InFlight) Work =>
        Fault switch
        {
            DiskFault.Hung => (0, 0, 1),
            DiskFault.Slow => (3, 300, 1),
            DiskFault.Busy => (100, 150, 2),
            DiskFault.Failing or DiskFault.Idle or DiskFault.Stuck or DiskFault.Unnoticed => (0, 0, 0),
            _ => (10, UsualMilliseconds, 0),
        };

    public void SetFault(DiskFault fault, DateTimeOffset now)
    {
        CountTo(now);
        Fault = fault;
        if (fault is DiskFault.Corrupt or DiskFault.None)
        {
            Inspection.Finish(fault == DiskFault.Corrupt ? 5000 : 0);
        }
    }

    public void SetLatency(double milliseconds, DateTimeOffset now)
    {
        CountTo(now);
        UsualMilliseconds = milliseconds;
    }

    public void Restart(bool keepsBadShards)
    {
        (_countedAt, _operations, _milliseconds) = (null, 0, 0);
        Inspection.Restart(keepsBadShards);
    }

    public void WriteMetrics(StringBuilder text, string diskLabels, string host, DateTimeOffset now)
    {
        const string Pool = "blobstore_blobnode_iopool";
        CountTo(now);
        var invariant = CultureInfo.InvariantCulture;

        foreach (var pool in (string[])["read", "write"])
        {
            var inFlight = pool == "write" ? Work.InFlight : 0;
            foreach (var (stage, count, sum) in new[] { ("dequeue", inFlight, 0), ("disk", 0, _milliseconds) })
            {
                var labels = $"{diskLabels},host=\"{host}\",op_stage=\"{stage}\",pool_type=\"{pool}\"";
                text.Append(invariant, $"{Pool}{{{labels},quantile=\"0.5\"}} {Work.Milliseconds}\n");
                text.Append(invariant, $"{Pool}_sum{{{labels}}} {sum:0}\n");
                text.Append(invariant, $"{Pool}_count{{{labels}}} {(long)_operations + count}\n");
            }
        }
    }

    private void CountTo(DateTimeOffset now)
    {
        var seconds = (now - (_countedAt ?? now)).TotalSeconds;
        _countedAt = now;
        _operations += seconds * Work.PerSecond;
        _milliseconds += seconds * Work.PerSecond * Work.Milliseconds;
    }
}
