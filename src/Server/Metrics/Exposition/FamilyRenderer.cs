namespace ClustermgrExporter.Metrics.Exposition;

internal sealed record FamilyRenderer<T>(Family Family, Action<LineWriter, T> Write);
