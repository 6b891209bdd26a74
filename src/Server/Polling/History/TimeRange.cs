namespace ClustermgrExporter.Polling.History;

internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To);
