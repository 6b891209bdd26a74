using System.Text.Json.Serialization;

namespace ClustermgrExporter.Status.Reports;

/// <param name="Key">Identifies the row across successive reports.</param>
internal sealed record ReportRow(string Key, ImmutableArray<ReportCell> Cells)
{
    [JsonIgnore]
    public string Class { get; init; } = "";
}
