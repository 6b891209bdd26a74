namespace ClustermgrExporter.RuleEngine.Templates;

internal sealed record QueryRow(IReadOnlyDictionary<string, string> Labels, double Value);
