namespace ClustermgrExporter.Alerting.Templates;

internal sealed record QueryRow(IReadOnlyDictionary<string, string> Labels, double Value);
