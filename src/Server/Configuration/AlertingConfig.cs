using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

internal sealed record AlertingConfig
{
    public required ImmutableArray<AlertmanagerConfig> Alertmanagers { get; init; }

    /// <summary>False to send alerts only while the exporter is not being scraped.</summary>
    public bool SendAlways { get; init; }

    /// <summary>The exporter starts sending alerts after this long without a scrape.</summary>
    public TimeSpan UnscrapedAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Labels added to every alert, and available to templates as $externalLabels. They should equal those of
    /// Prometheus, so that Alertmanager deduplicates the alerts from both.</summary>
    public ImmutableSortedDictionary<string, string> ExternalLabels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Relabeling rules, applied in order after the external labels have been added.</summary>
    public ImmutableArray<AlertRelabeling> Relabelings { get; init; } = [];

    /// <summary>The URL of a dead man's switch that is requested every minute; null to disable it.</summary>
    public Uri? HeartbeatUrl { get; init; }

    public HttpProxy? HeartbeatProxy { get; init; }

    /// <summary>Returns the paths of all password, token and certificate files that this section refers to.</summary>
    public IEnumerable<string> Files() =>
        Alertmanagers
            .SelectMany(alertmanager =>
                (string?[])
                    [
                        alertmanager.Login?.Secret.File,
                        alertmanager.Proxy?.Login?.Secret.File,
                        alertmanager.Tls?.CaFile,
                        alertmanager.Tls?.CertFile,
                        alertmanager.Tls?.KeyFile,
                        .. alertmanager.Headers.Select(header => header.Value.File),
                    ]
            )
            .Append(HeartbeatProxy?.Login?.Secret.File)
            .OfType<string>();
}
