using System.Text.Json.Serialization;

namespace ClustermgrExporter.Polling.History;

internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To);
