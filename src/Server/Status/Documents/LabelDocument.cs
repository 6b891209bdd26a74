namespace ClustermgrExporter.Status.Documents;

internal sealed record LabelDocument(string Name, string Value);
