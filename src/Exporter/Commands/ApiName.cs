namespace ClustermgrExporter.Commands;

internal sealed record ApiName(string Name, string? Address = null);
