namespace ClustermgrExporter.Alerting.Sending;

/// <summary>When the exporter sends a firing alert.</summary>
internal enum Sending
{
    Always,

    /// <summary>Another sidecar may have resolved the alert. It is resent only if it has been delivered without a
    /// gap.</summary>
    WhileOpen,

    /// <summary>Neither sent nor resolved: the alert is left as it is in Alertmanager.</summary>
    Withheld,

    /// <summary>Prometheus is about to take over. Until then, an already delivered alert is resent so it does not
    /// expire.</summary>
    UntilTakenOver,

    /// <summary>Prometheus sends the alert.</summary>
    Never,
}
