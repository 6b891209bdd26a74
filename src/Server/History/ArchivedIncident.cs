namespace ClustermgrExporter.History;

/// <param name="line">The original JSON line, kept so that fields from newer releases are preserved.</param>
internal sealed class ArchivedIncident(IncidentRecord record, byte[] line)
{
    /// <summary>Without the timeline, which takes several times the memory of its JSON.</summary>
    public IncidentRecord Record { get; } = record with { Events = [] };

    public byte[] Line => line;

    public IncidentRecord WithTimeline() => HistoryLine.Parse(line).Incident ?? Record;
}
