using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <summary>The result of one evaluation: all pending and firing alerts except the watchdog.</summary>
/// <param name="Sends">Whether the exporter sends alerts: false while it stands by because it is being scraped, and
/// null if alerting is disabled.</param>
internal sealed record AlertingView(bool? Sends, DateTimeOffset At, ImmutableArray<Alert> Alerts, int SkippedRules = 0)
{
    public int Firing => Alerts.Count(alert => alert.FiresAt is null);
}
