namespace ClustermgrExporter.Alerting.State;

internal sealed record SavedVersion(int Version);
