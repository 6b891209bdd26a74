namespace ClustermgrExporter.Alerting;

/// <summary>Reports a loop that has made no progress for some minutes.</summary>
internal sealed class StallWatch(TimeProvider time, Action report)
{
    public const int Minutes = 3;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private long _checkedAt;
    private int _checksWithoutProgress;

    /// <summary>Watches until the result is disposed.</summary>
    public ITimer Start()
    {
        _checkedAt = time.GetTimestamp();
        return time.CreateTimer(_ => Check(), null, Interval, Interval);
    }

    public void NoteProgress() => _checksWithoutProgress = 0;

    /// <summary>Calls at irregular intervals are ignored: they occur in a burst after the whole machine was
    /// suspended.</summary>
    private void Check()
    {
        var sinceLast = time.GetElapsedTime(_checkedAt);
        _checkedAt = time.GetTimestamp();
        var isRegular = sinceLast >= Interval / 2 && sinceLast <= Interval * 1.5;
        if (isRegular && Interlocked.Increment(ref _checksWithoutProgress) == Minutes)
        {
            report();
        }
    }
}
