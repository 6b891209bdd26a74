namespace ClustermgrExporter.History;

internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To);
