namespace Clustermgr.Configuration;

/// <summary>Where an exporter stands in a cluster.</summary>
public closed record ExporterRole;

/// <summary>Watches the members from elsewhere.</summary>
public sealed record CentralExporter : ExporterRole;

/// <summary>Runs beside a member, and knows no other member. A sidecar's /metrics always has this view.</summary>
public sealed record LoneSidecar : ExporterRole;

/// <summary>Runs beside a member, and has found the others.</summary>
public sealed record SidecarWithPeers(string OwnMember) : ExporterRole;
