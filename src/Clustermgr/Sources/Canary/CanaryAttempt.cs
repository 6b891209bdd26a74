namespace Clustermgr.Sources.Canary;

/// <summary>The result of one canary request. <paramref name="Error"/> is empty on success.</summary>
public sealed record CanaryAttempt(DateTimeOffset At, TimeSpan Took, string Error)
{
    /// <summary>True if the access service responded, even with an error. This rules out the exporter's own network as
    /// the cause.</summary>
    public bool IsAnswered { get; init; }

    public bool WasLate { get; init; }
}
