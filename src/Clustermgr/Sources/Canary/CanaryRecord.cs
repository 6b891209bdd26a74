namespace Clustermgr.Sources.Canary;

/// <summary>What a canary does with an access service.</summary>
public enum CanaryStep
{
    Put,
    Get,
    Delete,
}

/// <summary>One request of a canary.</summary>
/// <param name="Error">"" if it worked.</param>
public sealed record CanaryAttempt(DateTimeOffset At, TimeSpan Took, string Error)
{
    /// <summary>Whether the access service answered, with success or an error: then it is not the exporter's own
    /// network that fails.</summary>
    public bool IsAnswered { get; init; }

    /// <inheritdoc cref="Answer{T}.WasLate"/>
    public bool WasLate { get; init; }
}

/// <summary>The requests of one kind.</summary>
public sealed record CanaryHistory
{
    /// <summary>How many of the last ones decide.</summary>
    private const int Window = 4;

    private const int MaxFailures = 2;

    private const int MaxSuccesses = 12;

    private ImmutableArray<bool> Recent { get; init; } = [];

    public CanaryAttempt? Last { get; private init; }

    public DateTimeOffset? LastSuccess { get; private init; }

    /// <summary>Of those that worked.</summary>
    public Latency Latency { get; private init; }

    /// <summary>True once two of four failed, until four worked; null before either.</summary>
    public bool? IsFailing { get; private init; }

    /// <summary>The error with which it began to fail; "" while it does not.</summary>
    public string Error { get; private init; } = "";

    /// <summary>When the last ones worked, since the last failure.</summary>
    public ImmutableArray<DateTimeOffset> Successes { get; private init; } = [];

    /// <param name="isTelling">False if a failure has a cause that pages by itself: no quorum, or no member that the
    /// exporter reaches. Later failures count anew.</param>
    public CanaryHistory Add(CanaryAttempt attempt, bool isTelling = true)
    {
        var works = attempt.Error.Length == 0;
        if (!works && !isTelling)
        {
            return new()
            {
                Last = attempt,
                LastSuccess = LastSuccess,
                IsFailing = IsFailing is true ? true : null,
                Error = Error,
            };
        }
        ImmutableArray<bool> recent = [.. Recent.TakeLast(Window - 1), works];
        bool? isFailing =
            recent.Count(one => !one) >= MaxFailures ? true
            : recent.Length == Window && recent.All(one => one) ? false
            : IsFailing;
        return new()
        {
            Recent = recent,
            Latency = works ? Latency.Add(attempt.Took, attempt.WasLate) : Latency,
            Last = attempt,
            LastSuccess = works ? attempt.At : LastSuccess,
            IsFailing = isFailing,
            Error =
                isFailing is not true ? ""
                : Error.Length > 0 ? Error
                : attempt.Error,
            Successes = works ? [.. Successes.TakeLast(MaxSuccesses - 1), attempt.At] : [],
        };
    }

    /// <summary>Whether the next try is worth more than that of another code mode.</summary>
    public bool IsInDoubt => IsFailing is true || Last?.Error.Length > 0;

    public int CountSuccesses(DateTimeOffset since) => Successes.Count(at => at >= since);

    /// <summary>The same request, whose reason is known later than its failure.</summary>
    public CanaryHistory WithReason(string error) =>
        Last is not { Error.Length: > 0 } last
            ? this
            : this with
            {
                Last = last with { Error = error },
                Error = Error == last.Error ? error : Error,
            };
}

/// <summary>What a canary got from one access service with one code mode.</summary>
/// <param name="Access">host:port.</param>
/// <param name="CodeMode">Null while those of the cluster are not known: the access service chooses one.</param>
public sealed record CanaryTries(string Access, CodeMode? CodeMode)
{
    public CanaryHistory Put { get; init; } = new();

    public CanaryHistory Get { get; init; } = new();

    /// <summary>The code mode that clients get in its place; null if they get this one.</summary>
    public CodeMode? Substitute { get; init; }

    /// <summary>As people read it: "access.example.com:9500 with EC6P6".</summary>
    public string Name => CodeMode is null ? Access : $"{Access} with {CodeMode.Name}";
}

/// <summary>What a canary got from one access service.</summary>
/// <param name="Access">host:port.</param>
public sealed record CanaryRecord(string Access)
{
    /// <summary>One for each code mode that was tried.</summary>
    public ImmutableArray<CanaryTries> Tries { get; init; } = [];

    public CanaryHistory Delete { get; init; } = new();

    /// <summary>Why it proves nothing of this cluster; "" if it does.</summary>
    public string Flaw { get; init; } = "";

    /// <summary>Whether the access service itself refuses connections, or hangs.</summary>
    public bool IsUnresponsive { get; init; }

    /// <summary>When that was last seen.</summary>
    public DateTimeOffset? UnresponsiveAt { get; init; }

    /// <summary>A path that its way to the access service does not let through; "" for none.</summary>
    public string RefusedPath { get; init; } = "";

    /// <summary>When the service's TLS certificate expires; null without TLS.</summary>
    public DateTimeOffset? CertificateExpiresAt { get; init; }

    public CanaryRecord With(CodeMode? mode, Func<CanaryTries, CanaryTries> update)
    {
        // What was tried before the code modes were known is the one that is tried first.
        var known = Tries.FirstOrDefault(tries => tries.CodeMode is null || tries.CodeMode == mode);
        return this with
        {
            Tries = known is null
                ? Tries.Add(update(new(Access, mode)))
                : Tries.Replace(known, update(known with { CodeMode = mode })),
        };
    }

    /// <summary>Forgets code modes that were disabled.</summary>
    public CanaryRecord Without(CodeModePolicies policies) =>
        policies.Enabled.IsEmpty
            ? this
            : this with
            {
                Tries = Tries.RemoveAll(tries => tries.CodeMode is { } mode && !policies.Known.Contains(mode)),
            };
}

/// <summary>Folds what a canary was answered into a snapshot.</summary>
public static class CanaryUpdates
{
    /// <param name="mode">Of a blob that is written or read; null if the access service has chosen it.</param>
    /// <param name="isLeaderless">Without a leader, a failed write says nothing about the access
    /// service.</param>
    public static ClusterSnapshot ApplyCanary(
        this ClusterSnapshot before,
        string access,
        CodeMode? mode,
        CanaryStep step,
        CanaryAttempt attempt,
        bool isLeaderless
    )
    {
        // Beside a dead member nobody knows whether there is a quorum.
        var isReached = (attempt.IsAnswered && !before.Settings.Sidecar) || before.Members.Any(member => member.Up);
        return (before with { At = attempt.At }).Update(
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

    /// <inheritdoc cref="CanaryRecord.IsUnresponsive"/>
    public static ClusterSnapshot ApplyCanaryProcess(this ClusterSnapshot before, string access, bool isUnresponsive) =>
        before.Update(
            access,
            canary =>
                canary with
                {
                    IsUnresponsive = isUnresponsive,
                    UnresponsiveAt = isUnresponsive || canary.IsUnresponsive ? before.At : canary.UnresponsiveAt,
                }
        );

    /// <summary>Folds why the last write failed, when that is known later.</summary>
    public static ClusterSnapshot ApplyCanaryReason(
        this ClusterSnapshot before,
        string access,
        CodeMode? mode,
        string error
    ) => before.Update(access, canary => canary.With(mode, tries => tries with { Put = tries.Put.WithReason(error) }));

    /// <inheritdoc cref="CanaryTries.Substitute"/>
    public static ClusterSnapshot ApplyCanarySubstitute(
        this ClusterSnapshot before,
        string access,
        CodeMode mode,
        CodeMode? substitute
    ) => before.Update(access, canary => canary.With(mode, tries => tries with { Substitute = substitute }));

    /// <param name="flaw">Why the canary proves nothing; "" if it does.</param>
    public static ClusterSnapshot ApplyCanaryService(
        this ClusterSnapshot before,
        string access,
        string flaw,
        string refusedPath,
        DateTimeOffset? certificateExpiresAt
    ) =>
        before.Update(
            access,
            canary =>
                canary with
                {
                    Flaw = flaw,
                    RefusedPath = refusedPath,
                    CertificateExpiresAt = certificateExpiresAt,
                }
        );

    private static ClusterSnapshot Update(
        this ClusterSnapshot before,
        string access,
        Func<CanaryRecord, CanaryRecord> update
    ) =>
        before with
        {
            Canaries = [.. before.Canaries.Select(canary => canary.Access == access ? update(canary) : canary)],
        };
}
