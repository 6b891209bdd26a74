namespace Clustermgr.Sources.Scheduler;

/// <summary>Folds what the scheduler says of background tasks into the snapshot.</summary>
public static class SchedulerUpdates
{
    /// <summary>Folds an answered round of scheduler reads.</summary>
    /// <param name="host">Who leads, or forwards to who does.</param>
    /// <param name="isForwarded">It forwards.</param>
    public static ClusterSnapshot Apply(
        this ClusterSnapshot before,
        SchedulerReading reading,
        string host,
        bool isForwarded,
        DateTimeOffset at
    ) => (
            before with
            {
                At = at,
                Scheduler = new()
                {
                    Outcome = Outcome.Ok,
                    Host = host,
                    IsForwarded = isForwarded,
                    LeaderAnswers = true,
                    Reading = reading,
                    ReadAt = at,
                },
            }
        ).RefreshConfirmedSwitches().DropStale();

    /// <summary>Folds a round of scheduler reads that failed, or in which no scheduler was known.</summary>
    /// <param name="outcome">Null when no scheduler was asked.</param>
    /// <param name="leaderAnswers">False when another scheduler answers; null when none does.</param>
    public static ClusterSnapshot ApplySchedulerFailure(
        this ClusterSnapshot before,
        Outcome? outcome,
        string detail,
        DateTimeOffset at,
        bool? leaderAnswers = null
    ) =>
        (
            before with
            {
                At = at,
                Scheduler = before.Scheduler.WithFailure(outcome, detail, at, leaderAnswers),
            }
        ).DropStale();
}
