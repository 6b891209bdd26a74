namespace ClustermgrExporter.Configuration;

/// <param name="WebConfigFile">The TLS and authentication file; null for plain HTTP without passwords.</param>
internal sealed record ServerOptions(
    ImmutableArray<ListenAddress> Listen,
    string TelemetryPath,
    string? WebConfigFile = null,
    bool HealthWithoutAuth = false
)
{
    /// <summary>The URL at which users reach the exporter, including any path; null if not set.</summary>
    public Uri? ExternalUrl { get; init; }

    /// <summary>The prefix of all routes: empty, or a path with a leading slash and no trailing slash.</summary>
    public string RoutePrefix { get; init; } = "";

    public string MetricsPath => RoutePrefix + TelemetryPath;

    /// <summary>The directory for state that survives restarts; null to disable persistence.</summary>
    public string? StoragePath { get; init; }

    /// <summary>The directory that becomes <see cref="StoragePath"/> if this process can claim it.</summary>
    public string? DefaultStoragePath { get; init; }

    /// <summary>Why that directory counts as another exporter's; null if it does not.</summary>
    public string? StorageRefusal { get; init; }

    /// <summary>The URLs of other exporters, which poll other clusters.</summary>
    public ImmutableArray<Uri> PeerUrls { get; init; } = [];

    /// <summary>The base URL of each shard, with {shard} for its number.</summary>
    public string? ShardUrl { get; init; }

    public bool EnableLifecycle { get; init; }

    /// <summary>The maximum number of open connections; null to derive it from the file descriptor limit.</summary>
    public int? MaxConnections { get; init; }

    /// <summary>Returns the address for commands on this machine; null if the port is not known in advance.</summary>
    public string? GetLocalUrl(bool isTls) =>
        Listen[0] switch
        {
            { SocketPath: { } path } when RoutePrefix.Length == 0 && !isTls => $"unix:{path}",
            { Port: 0 } => ExternalUrl?.AbsoluteUri.TrimEnd('/'),
            var tcp => $"http{(isTls ? "s" : "")}://"
                + (
                    tcp.EndPoints.FirstOrDefault(own =>
                        !own.Address.Equals(IPAddress.Any) && !own.Address.Equals(IPAddress.IPv6Any)
                    ) ?? new(IPAddress.Loopback, tcp.Port)
                )
                + RoutePrefix,
        };

    /// <summary>Returns the base URL for links: <see cref="ExternalUrl"/>, or else the listen URL with a loopback or
    /// wildcard host replaced by the machine name.</summary>
    public Uri GetBaseUrl(Uri served) =>
        ExternalUrl
        ?? new UriBuilder(served)
        {
            Host = served.IsLoopback || served.Host is "0.0.0.0" or "[::]" ? Environment.MachineName : served.Host,
            Path = $"{RoutePrefix}/",
        }.Uri;
}
