namespace ClustermgrExporter.Alerting.Sending;

internal sealed record SavedSample(string Metric, Dictionary<string, string> Labels, double Value);
