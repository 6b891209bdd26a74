using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

/// <param name="Page">Null in the response of an exporter before 1.7.0.</param>
internal sealed record AlertDocument(
    string Name,
    string State,
    ImmutableArray<LabelDocument> Labels,
    string Since,
    string? FiresAt,
    bool? Page = null
)
{
    public static AlertDocument Create(Alert alert) =>
        new(
            alert.SentLabels.GetValueOrDefault("alertname") == Ticket.AlertName ? nameof(Ticket) : alert.Name,
            alert.FiresAt is null ? "firing" : "pending",
            [.. alert.SentLabels.Select(label => new LabelDocument(label.Key, label.Value))],
            JsonText.FormatTime(alert.Since!.Value),
            JsonText.FormatTime(alert.FiresAt),
            alert.IsPage
        );
}
