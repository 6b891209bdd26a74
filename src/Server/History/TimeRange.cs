using System.Text.Json.Serialization;

namespace ClustermgrExporter.History;

internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>True for failures of clients that no access service has counted: their times come from a canary, or
    /// from the state of the cluster.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Estimated { get; init; }

    public static TimeRange Last(TimeSpan span, DateTimeOffset now) =>
        new(span < now - DateTimeOffset.UnixEpoch ? now - span : DateTimeOffset.UnixEpoch, now);
}
