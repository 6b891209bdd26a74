namespace ClustermgrSimulator.Storage;

/// <summary>What the device does, whatever clustermgr has recorded.</summary>
public enum DiskFault
{
    None,

    /// <summary>I/O errors: the blobnode marks the disk broken, and reports that to clustermgr.</summary>
    Failing,

    /// <summary>A write never returns. The disk stays normal, and its heartbeat live.</summary>
    Hung,
    Slow,
    Corrupt,

    /// <summary>Not a fault: the disk has ten times the usual load.</summary>
    Busy,
    Idle,
}

/// <summary>The IO counters of one disk, as its blobnode publishes them.</summary>
internal sealed class Device
{
    private DateTimeOffset? _countedAt;
    private double _operations;
    private double _milliseconds;
    private double _badShards;

    public DiskFault Fault { get; private set; }

    private (double PerSecond, double Milliseconds, int InFlight) Work =>
        Fault switch
        {
            DiskFault.Hung => (0, 0, 1),
            DiskFault.Slow => (3, 300, 1),
            DiskFault.Busy => (100, 150, 2),
            DiskFault.Failing or DiskFault.Idle => (0, 0, 0),
            _ => (10, 8, 0),
        };

    public void SetFault(DiskFault fault, DateTimeOffset now)
    {
        CountTo(now);
        (Fault, _badShards) = (fault, fault == DiskFault.None ? 0 : _badShards);
    }

    public void Restart() => (_countedAt, _operations, _milliseconds, _badShards) = (null, 0, 0, 0);

    public void WriteMetrics(StringBuilder text, string diskLabels, string host, DateTimeOffset now)
    {
        const string Pool = "blobstore_blobnode_iopool";
        CountTo(now);
        var invariant = CultureInfo.InvariantCulture;
        text.Append(invariant, $"blobstore_blobnode_data_inspect{{{diskLabels}}} {_badShards:0}\n");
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
        _badShards += Fault == DiskFault.Corrupt ? seconds : 0;
    }
}
