using Clustermgr.Client;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Alerting;

internal sealed record AlertingServices(
    ClusterRegistry Registry,
    ExporterMetrics ExporterMetrics,
    ExporterTelemetry Telemetry,
    NameResolver Names,
    TimeProvider Time,
    ILogger Log
)
{
    /// <summary>Overrides the HTTP transport to Alertmanager; null to use the configured connection.</summary>
    public Func<HttpMessageHandler>? Connect { get; init; }
}
