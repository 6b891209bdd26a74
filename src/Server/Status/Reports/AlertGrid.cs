using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Status.Reports;

internal static class AlertGrid
{
    public static ReportTable Create(IEnumerable<AlertDocument> alerts, string? at) =>
        new TableBuilder<AlertDocument>(at is null ? [] : alerts.OrderBy(alert => alert.FiresAt is not null))
            .Add("ALERT", alert => $"{alert.Name} {alert.Labels.FirstOrDefault(IsTicketName)?.Value}".TrimEnd())
            .Add("STATE", alert => new(alert.State, alert.FiresAt is null ? TextStyle.Page : TextStyle.Ticket))
            .Add("ACTIVE SINCE", alert => new("") { Time = Parse(alert.Since) })
            .Add(
                "FIRES IN",
                alert => alert.FiresAt is { } fires ? FormatLeft(Parse(fires) - Parse(at!)) : ReportCell.Unknown,
                isVolatile: true
            )
            .Add("LABELS", alert => ReportCell.From(Format(alert.Labels.Where(IsAboutSubject))), dropOrder: 1)
            .Build("alerts", key: alert => $"{alert.Name} {Format(alert.Labels)}") with
        {
            ShowsRemovedRows = true,
        };

    extension(AlertDocument listed)
    {
        public bool Is(Alert alert) =>
            alert.SentLabels.All(label =>
                listed.Labels.Any(other => (other.Name, other.Value) == (label.Key, label.Value))
            );
    }

    private static bool IsAboutSubject(LabelDocument label) =>
        label.Name is not ("alertname" or "cluster" or "cubefs_cluster" or "condition" or "severity" or "ticket");

    private static bool IsTicketName(LabelDocument label) => label.Name == "ticket";

    private static string Format(IEnumerable<LabelDocument> labels) =>
        string.Join(' ', labels.Select(label => $"{label.Name}={label.Value}"));

    private static DateTimeOffset Parse(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);

    private static string FormatLeft(TimeSpan left) =>
        left <= TimeSpan.Zero ? "0s"
        : left < TimeSpan.FromHours(1) ? $"{(int)left.TotalMinutes}m{left.Seconds:00}s"
        : $"{(int)left.TotalHours}h{left.Minutes:00}m";
}
