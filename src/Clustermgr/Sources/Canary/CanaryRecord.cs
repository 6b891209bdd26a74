namespace Clustermgr.Sources.Canary;

public enum CanaryStep
{
    Put,
    Get,
    Delete,
}

/// <summary>The result of one canary request. <paramref name="Error"/> is empty on success.</summary>
public sealed record CanaryAttempt(DateTimeOffset At, TimeSpan Took, string Error)
{
    /// <summary>True if the access service responded, even with an error. This rules out the exporter's own network as
    /// the cause.</summary>
    public bool IsAnswered { get; init; }

    public bool WasLate { get; init; }
}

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

/// <param name="Access">The access service's host:port.</param>
/// <param name="CodeMode">Null while the cluster's code modes are unknown; the access service then chooses.</param>
public sealed record CanaryTries(string Access, CodeMode? CodeMode)
{
    public CanaryHistory Put { get; init; } = new();

    public CanaryHistory Get { get; init; } = new();

    /// <summary>The code mode that the access service assigns instead of this one; null if it supports this
    /// one.</summary>
    public CodeMode? Substitute { get; init; }

    /// <summary>The display name, such as "access.example.com:9500 with EC6P6".</summary>
    public string Name => CodeMode is null ? Access : $"{Access} with {CodeMode.Name}";
}

public sealed record CanaryRecord(string Access)
{
    public ImmutableArray<CanaryTries> Tries { get; init; } = [];

    public CanaryHistory Delete { get; init; } = new();

    /// <summary>Why the results are inconclusive for this cluster, such as blobs going to another cluster. Empty if the
    /// results are valid.</summary>
    public string InconclusiveReason { get; init; } = "";

    /// <summary>Whether the access service refuses connections or is hung.</summary>
    public bool IsUnresponsive { get; init; }

    /// <summary>When the access service last became unresponsive or recovered.</summary>
    public DateTimeOffset? UnresponsiveAt { get; init; }

    /// <summary>An API path that the access service, or a gateway in front of it, rejects; empty if there is
    /// none.</summary>
    public string RefusedPath { get; init; } = "";

    public DateTimeOffset? CertificateExpiresAt { get; init; }

    public CanaryRecord With(CodeMode? mode, Func<CanaryTries, CanaryTries> update)
    {
        // Results from before the code modes were known go to the first mode tried, which is the default mode.
        var known = Tries.FirstOrDefault(tries => tries.CodeMode is null || tries.CodeMode == mode);
        return this with
        {
            Tries = known is null
                ? Tries.Add(update(new(Access, mode)))
                : Tries.Replace(known, update(known with { CodeMode = mode })),
        };
    }

    /// <summary>Removes the results of code modes that are no longer enabled.</summary>
    public CanaryRecord Without(CodeModePolicies policies) =>
        policies.Enabled.IsEmpty
            ? this
            : this with
            {
                Tries = Tries.RemoveAll(tries => tries.CodeMode is { } mode && !policies.Known.Contains(mode)),
            };
}

public static class CanaryUpdates
{
    /// <param name="mode">The blob's code mode; null if the access service chose it.</param>
    /// <param name="isLeaderless">Without a raft leader, failed writes are not blamed on the access service.</param>
    public static ClusterSnapshot ApplyCanary(
        this ClusterSnapshot before,
        string access,
        CodeMode? mode,
        CanaryStep step,
        CanaryAttempt attempt,
        bool isLeaderless
    )
    {
        // Failures count only if the exporter reaches the cluster. A sidecar whose member is down cannot know whether
        // there is a quorum, so it ignores even error responses.
        var isReached = (attempt.IsAnswered && !before.Settings.Sidecar) || before.Members.Any(member => member.Up);
        return (before with { At = attempt.At }).UpdateCanary(
            access,
            canary =>
                step switch
                {
                    CanaryStep.Put => canary.With(
                        mode,
                        tries => tries with { Put = tries.Put.Add(attempt, isReached && !isLeaderless) }
                    ),
                    CanaryStep.Get => canary.With(
                        mode,
                        tries => tries with { Get = tries.Get.Add(attempt, isReached) }
                    ),
                    _ => canary with { Delete = canary.Delete.Add(attempt, isReached) },
                }
        );
    }

    public static ClusterSnapshot UpdateCanary(
        this ClusterSnapshot before,
        string access,
        Func<CanaryRecord, CanaryRecord> update
    ) =>
        before with
        {
            Canaries = [.. before.Canaries.Select(canary => canary.Access == access ? update(canary) : canary)],
        };
}
