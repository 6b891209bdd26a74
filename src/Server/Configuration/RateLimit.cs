namespace ClustermgrExporter.Configuration;

/// <summary>A token bucket that allows one request per interval, with bursts of up to
/// <paramref name="Burst"/>.</summary>
internal sealed record RateLimit(TimeSpan Interval, int Burst);
