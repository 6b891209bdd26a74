namespace Clustermgr.Configuration;

public record PollSettings
{
    public PagingSettings Paging { get; init; } = PagingSettings.Default;

    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The deadline for a whole request: connect, headers and body.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How often the task switches are read. Each key costs one linearizable read.</summary>
    public TimeSpan TaskInterval { get; init; } = TimeSpan.FromSeconds(30);

    public TimeSpan DiskInterval { get; init; } = TimeSpan.FromSeconds(60);

    public TimeSpan ServiceInterval { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How often schedulers are polled for the progress of repairs and drops; zero disables this.</summary>
    public TimeSpan SchedulerInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The minimum time between probes of a healthy blobnode; zero disables all probes.</summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The minimum time between reads of a blobnode's disk counters; zero disables them.</summary>
    public TimeSpan DiskHealthInterval { get; init; } = TimeSpan.FromSeconds(30);

    public bool Probes => ProbeInterval > TimeSpan.Zero;

    public bool MeasuresDisks => Probes && DiskHealthInterval > TimeSpan.Zero;

    /// <summary>How often all volumes are scanned; zero disables scans.</summary>
    public TimeSpan VolumeScanInterval { get; init; }

    /// <summary>The number of consecutive failed polls after which a member's series are dropped.</summary>
    public int StaleAfter { get; init; } = 3;

    public int MaxBodyBytes { get; init; } = 8 << 20;

    /// <summary>Copies only the polling settings, so that two configurations can be compared by them.</summary>
    public PollSettings ToPollSettings() => new(this);
}
