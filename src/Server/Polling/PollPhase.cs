namespace ClustermgrExporter.Polling;

/// <summary>The timing of one cluster's polls, as an offset from a start time shared by all clusters.</summary>
/// <param name="Step">The granularity of poll times; zero for no rounding. In a large fleet, the timers and responses
/// of many clusters then cause one wake-up.</param>
internal sealed record PollPhase(long Since, TimeSpan Offset, TimeSpan Step)
{
    /// <summary>Rounds a time since the shared start up to the next multiple of <see cref="Step"/>.</summary>
    public TimeSpan GetTickFrom(TimeSpan instant) =>
        Step == TimeSpan.Zero ? instant : Step * Math.Ceiling(instant / Step);
}
