namespace ClustermgrExporter.Alerting.Sending;

/// <summary>When an alert that is open in Alertmanager is sent again.</summary>
internal enum Renewal
{
    Regular,

    /// <summary>Regularly, but not after it has expired.</summary>
    WhileOpen,

    /// <summary>Only just before it expires.</summary>
    Late,

    /// <summary>Not even after it has expired.</summary>
    None,
}
