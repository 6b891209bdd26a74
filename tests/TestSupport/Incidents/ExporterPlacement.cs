namespace ClustermgrExporter.Tests.Support;

/// <summary>How exporters are deployed for a cluster.</summary>
internal enum ExporterPlacement
{
    /// <summary>One exporter polls all members.</summary>
    Central,

    /// <summary>Two exporters each poll all members, at different intervals.</summary>
    Twice,

    /// <summary>Each member has a sidecar exporter.</summary>
    Sidecars,

    /// <summary>One central exporter plus a sidecar per member. The sidecars use host names as member names.</summary>
    Both,
}
