namespace Clustermgr.Configuration;

/// <summary>The URLs of related services; each is null if it is not configured.</summary>
public sealed record SiteLinks
{
    public Uri? Grafana { get; init; }
    public Uri? Prometheus { get; init; }
    public Uri? Alertmanager { get; init; }

    /// <summary>The running exporter that commands query about these clusters.</summary>
    public Uri? Exporter { get; init; }
}
