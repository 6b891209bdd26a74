namespace ClustermgrExporter.History;

/// <param name="Line">The original JSON line, kept so that fields from newer releases are preserved.</param>
internal sealed record ArchivedIncident(IncidentRecord Record, byte[] Line);
