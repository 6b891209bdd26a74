namespace ClustermgrExporter.Metrics;

internal sealed record FamilyRenderer<T>(Family Family, Action<LineWriter, T> Write);
