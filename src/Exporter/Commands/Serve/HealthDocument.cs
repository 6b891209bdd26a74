namespace ClustermgrExporter.Commands.Serve;

internal sealed record HealthDocument(string Url, bool Ready, string Said);
