using ClustermgrExporter.Storage;

namespace ClustermgrExporter.History;

/// <summary>One JSON line of a history file. Lines are independent, so corruption affects only its own lines.</summary>
internal sealed record HistoryLine(int Version, IncidentRecord? Incident = null, SavedCluster? Cluster = null)
{
    /// <returns>The parsed line, or a line with version 0 if the JSON is invalid.</returns>
    public static HistoryLine Parse(byte[] text)
    {
        try
        {
            return StoredJson.Read(text, HistoryJson.Default.HistoryLine);
        }
        catch (JsonException)
        {
            return new(0);
        }
    }

    public byte[] Serialize() => JsonSerializer.SerializeToUtf8Bytes(this, HistoryJson.Default.HistoryLine);
}
