namespace ClustermgrExporter.Web.Reports;

internal static class AlertGrid
{
    public static ReportTable Create(IEnumerable<AlertDocument> alerts, string? at) =>
        new(
            "alerts",
            ReportTable
                .CreateColumns("ALERT", "STATE", "ACTIVE SINCE")
                .Add(new ReportColumn("FIRES IN", IsVolatile: true))
                .Add(new("LABELS", DropOrder: 1)),
            at is null
                ? []
                : [.. alerts.OrderBy(alert => alert.FiresAt is not null).Select(alert => Row(alert, Parse(at)))]
        )
        {
            ShowsRemovedRows = true,
        };

    public static bool Is(this AlertDocument listed, Alert alert) =>
        alert.Labels.All(label => listed.Labels.Any(other => (other.Name, other.Value) == (label.Key, label.Value)));

    private static ReportRow Row(AlertDocument alert, DateTimeOffset at)
    {
        var about = string.Join(
            ' ',
            alert
                .Labels.Where(label => label.Name is not ("alertname" or "cluster" or "condition" or "severity"))
                .Select(label => $"{label.Name}={label.Value}")
        );
        return new(
            $"{alert.Name} {string.Join(' ', alert.Labels.Select(label => $"{label.Name}={label.Value}"))}",
            [
                alert.Name,
                alert.FiresAt is null
                    ? new ReportCell(alert.State, TextStyle.Page)
                    : new ReportCell(alert.State, TextStyle.Ticket),
                new ReportCell("") { Time = Parse(alert.Since) },
                alert.FiresAt is { } fires ? FormatLeft(Parse(fires) - at) : ReportCell.Unknown,
                ReportCell.From(about),
            ]
        );
    }

    private static DateTimeOffset Parse(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);

    private static string FormatLeft(TimeSpan left) =>
        left <= TimeSpan.Zero ? "0s"
        : left < TimeSpan.FromHours(1) ? $"{(int)left.TotalMinutes}m{left.Seconds:00}s"
        : $"{(int)left.TotalHours}h{left.Minutes:00}m";
}
