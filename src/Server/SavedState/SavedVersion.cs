namespace ClustermgrExporter.SavedState;

internal sealed record SavedVersion(int Version);
