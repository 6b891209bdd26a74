namespace Clustermgr.Sources.Canary;

public sealed record CanaryHistory
{
    /// <summary>The number of recent attempts that determine <see cref="IsFailing"/>.</summary>
    private const int Window = 4;

    private const int MaxFailures = 2;

    private const int MaxSuccesses = 12;

    private ImmutableArray<bool> Recent { get; init; } = [];

    public CanaryAttempt? Last { get; private init; }

    public DateTimeOffset? LastSuccess { get; private init; }

    public Latency Latency { get; private init; }

    /// <summary>True once two of the last four attempts failed, false once four in a row succeeded, null until either
    /// happens.</summary>
    public bool? IsFailing { get; private init; }

    /// <summary>The error that made <see cref="IsFailing"/> true; empty otherwise.</summary>
    public string Error { get; private init; } = "";

    /// <summary>The times of the most recent successes since the last failure.</summary>
    public ImmutableArray<DateTimeOffset> Successes { get; private init; } = [];

    /// <param name="countsAsFailure">False if a failure has a cause with its own alert: no quorum, or no reachable
    /// member. Such a failure resets the window instead of counting.</param>
    public CanaryHistory Add(CanaryAttempt attempt, bool countsAsFailure = true)
    {
        var isSuccess = attempt.Error.Length == 0;
        if (!isSuccess && !countsAsFailure)
        {
            return new()
            {
                Last = attempt,
                LastSuccess = LastSuccess,
                IsFailing = IsFailing is true ? true : null,
                Error = Error,
            };
        }
        ImmutableArray<bool> recent = [.. Recent.TakeLast(Window - 1), isSuccess];
        bool? isFailing =
            recent.Count(succeeded => !succeeded) >= MaxFailures ? true
            : recent.Length == Window && recent.All(succeeded => succeeded) ? false
            : IsFailing;
        return new()
        {
            Recent = recent,
            Latency = isSuccess ? Latency.Add(attempt.Took, attempt.WasLate) : Latency,
            Last = attempt,
            LastSuccess = isSuccess ? attempt.At : LastSuccess,
            IsFailing = isFailing,
            Error =
                isFailing is not true ? ""
                : Error.Length > 0 ? Error
                : attempt.Error,
            Successes = isSuccess ? [.. Successes.TakeLast(MaxSuccesses - 1), attempt.At] : [],
        };
    }

    /// <summary>True if requests are failing or the last one failed. The code mode is then retried in every
    /// run.</summary>
    public bool IsInDoubt => IsFailing is true || Last?.Error.Length > 0;

    public int CountSuccesses(DateTimeOffset since) => Successes.Count(at => at >= since);

    /// <summary>Replaces the error of the last failed attempt with a more specific one that arrived later.</summary>
    public CanaryHistory WithReason(string error) =>
        Last is not { Error.Length: > 0 } last
            ? this
            : this with
            {
                Last = last with { Error = error },
                Error = Error == last.Error ? error : Error,
            };
}
