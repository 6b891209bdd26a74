namespace ClustermgrExporter.Configuration;

internal sealed record ConfigPosition(string File, string Path, int Line);
