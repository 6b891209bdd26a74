namespace ClustermgrExporter.Web.Api;

internal sealed record LabelDocument(string Name, string Value);
