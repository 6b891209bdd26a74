namespace ClustermgrExporter.Polling.History;

internal sealed record FailedRequests(long Writes, long Reads);
