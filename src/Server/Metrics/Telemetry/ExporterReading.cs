using Clustermgr.Configuration;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <param name="Process">The process statistics; null if /proc is unavailable.</param>
/// <param name="LastScrape">The time of the last scrape; null before the first.</param>
internal sealed record ExporterReading(
    ConfigState Config,
    ProcessReading? Process,
    AlertingTelemetry Alerting,
    string? Url,
    double? RulesVersion,
    CertificateValidity? Certificate,
    DateTimeOffset? LastScrape,
    ImmutableArray<(string Problem, string Reason)> Problems
);
