using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Documents;

internal sealed record AlertDocument(
    string Name,
    string State,
    ImmutableArray<LabelDocument> Labels,
    string Since,
    string? FiresAt,
    bool Page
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
