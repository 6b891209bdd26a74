namespace ClustermgrExporter.Commands;

internal sealed record VersionDocument(string Version, string Revision, string Runtime, string Platform);
