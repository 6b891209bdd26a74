namespace ClustermgrExporter.Alerting.Sending;

internal sealed record SavedVersion(int Version);
