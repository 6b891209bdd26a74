using System.Text.Json.Serialization;

namespace ClustermgrExporter.Status.Reports;

/// <param name="Key">Identifies the row across successive reports.</param>
internal sealed record ReportRow(string Key, ImmutableArray<ReportCell> Cells)
{
    /// <summary>Whether status prints the row only with --verbose.</summary>
    public bool IsDetail { get; init; }

    [JsonIgnore]
    public string Class { get; init; } = "";
}
