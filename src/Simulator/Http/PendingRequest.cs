namespace ClustermgrSimulator.Http;

/// <summary>A request that a member has received but not yet responded to.</summary>
internal sealed class PendingRequest(
    Member member,
    SimulatedRequest request,
    DateTimeOffset arrivedAt,
    TimeSpan latency
)
{
    public Member Member => member;
    public SimulatedRequest Request => request;

    /// <summary>When the member starts to process the request: after any hang has ended, plus the latency.</summary>
    public DateTimeOffset Begun => (arrivedAt > member.ResumedAt ? arrivedAt : member.ResumedAt) + latency;

    public ITimer? Retry { get; set; }

    /// <summary>RunContinuationsAsynchronously is omitted on purpose, so that callers resume inside
    /// ManualClock.Advance.</summary>
    public TaskCompletionSource<SimulatedAnswer> Answer { get; } = new();
}
