namespace ClustermgrExporter.Alerting.State;

internal sealed record SavedSample(string Metric, Dictionary<string, string> Labels, double Value);
