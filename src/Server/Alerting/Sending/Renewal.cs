namespace ClustermgrExporter.Alerting.Sending;

/// <summary>When an alert that is open in Alertmanager is sent again.</summary>
internal enum Renewal
{
    Regular,

    /// <summary>Only just before it expires.</summary>
    Late,
    None,
}
