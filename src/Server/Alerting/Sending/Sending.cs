namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Whether the exporter sends an alert itself or leaves it to Prometheus.</summary>
internal enum Sending
{
    Always,

    /// <summary>Prometheus is about to take over. Until then, an already delivered alert is resent so it does not
    /// expire.</summary>
    UntilTakenOver,

    /// <summary>Prometheus sends the alert.</summary>
    Never,
}
