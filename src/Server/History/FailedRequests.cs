namespace ClustermgrExporter.History;

internal sealed record FailedRequests(long Writes, long Reads);
