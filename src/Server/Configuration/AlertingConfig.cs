using ClustermgrExporter.Alerting;

namespace ClustermgrExporter.Configuration;

/// <summary>The alerting section: alerts without Prometheus.</summary>
internal sealed record AlertingConfig
{
    public required ImmutableArray<AlertmanagerConfig> Alertmanagers { get; init; }

    /// <summary>when: always. Otherwise alerts are sent only while nobody scrapes.</summary>
    public bool SendAlways { get; init; }

    /// <summary>Time without a scrape after which alerts are sent.</summary>
    public TimeSpan UnscrapedAfter { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>Added to every alert. Use those of your Prometheus, so that Alertmanager sees one alert. Templates read
    /// them as $externalLabels.</summary>
    public ImmutableSortedDictionary<string, string> ExternalLabels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Applied to the labels of each alert, in this order, after the external ones were added.</summary>
    public ImmutableArray<AlertRelabeling> Relabelings { get; init; } = [];

    /// <summary>Requested every minute; null for none.</summary>
    public Uri? HeartbeatUrl { get; init; }

    /// <summary>Null for a direct connection.</summary>
    public HttpProxy? HeartbeatProxy { get; init; }

    /// <summary>Files of passwords, tokens and certificates.</summary>
    public IEnumerable<string> Files() =>
        Alertmanagers
            .SelectMany(one =>
                (string?[])
                    [
                        one.Login?.Secret.File,
                        one.Proxy?.Login?.Secret.File,
                        one.Tls?.CaFile,
                        one.Tls?.CertFile,
                        one.Tls?.KeyFile,
                        .. one.Headers.Select(header => header.Value.File),
                    ]
            )
            .Append(HeartbeatProxy?.Login?.Secret.File)
            .OfType<string>();
}

/// <summary>An Alertmanager that alerts are sent to.</summary>
/// <param name="Url">Base URL of the API.</param>
internal sealed record AlertmanagerConfig(Uri Url)
{
    public string Name { get; } = Url.GetLeftPart(UriPartial.Path).TrimEnd('/');

    /// <summary>basic_auth or authorization; null for none.</summary>
    public Login? Login { get; init; }

    /// <summary>http_headers; a name may have several values.</summary>
    public ImmutableArray<(string Name, Secret Value)> Headers { get; init; } = [];

    public TlsConfig? Tls { get; init; }

    /// <summary>Null for a direct connection.</summary>
    public HttpProxy? Proxy { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Equal in every setting, secrets by their contents.</summary>
    public bool Matches(AlertmanagerConfig other) =>
        Url == other.Url
        && (Login?.Matches(other.Login) ?? other.Login is null)
        && Headers.Select(Reveal).SequenceEqual(other.Headers.Select(Reveal))
        && Tls == other.Tls
        && Proxy == other.Proxy
        && Timeout == other.Timeout;

    private static (string, string) Reveal((string Name, Secret Value) header) => (header.Name, header.Value.Reveal());
}
