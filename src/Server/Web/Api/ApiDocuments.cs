namespace ClustermgrExporter.Web.Api;

internal sealed record ErrorDocument(string Error);
