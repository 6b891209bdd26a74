namespace ClustermgrExporter.Tests.Support;

/// <summary>One recorded request to a member, with its response or error.</summary>
/// <param name="T">When the request was sent, in seconds since the start of the recording.</param>
/// <param name="Status">The HTTP status; null if no response arrived.</param>
/// <param name="Seconds">The duration of the request.</param>
public sealed record RecordedAnswer(
    double T,
    string Member,
    string Path,
    int? Status,
    double Seconds,
    string? Body,
    string? Error
)
{
    /// <summary>When the request completed or failed, in seconds since the start of the recording.</summary>
    public double Done => T + Seconds;

    public bool TimedOut => Status is null && Error!.Contains("timed out", StringComparison.Ordinal);

    public bool Refused => Status is null && Error!.Contains("refused", StringComparison.Ordinal);
}
