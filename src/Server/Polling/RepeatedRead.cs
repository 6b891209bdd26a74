namespace ClustermgrExporter.Polling;

/// <param name="ReadAsync">Returns true if everything was read.</param>
internal sealed record RepeatedRead(TimeSpan Interval, Func<CancellationToken, Task<bool>> ReadAsync, EarlyRead IsDue)
{
    /// <summary>How long after each tick the read starts, so that it sees the responses of the other reads.</summary>
    public TimeSpan Delay { get; init; }
}
