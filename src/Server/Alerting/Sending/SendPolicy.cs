namespace ClustermgrExporter.Alerting.Sending;

/// <summary>When the exporter sends a firing alert.</summary>
internal enum SendPolicy
{
    Always,

    /// <summary>The alert is renewed if it is open in Alertmanager, but wakes nobody otherwise.</summary>
    WhileOpen,

    /// <summary>Prometheus sends the alert.</summary>
    Never,
}
