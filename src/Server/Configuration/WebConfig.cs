namespace ClustermgrExporter.Configuration;

internal sealed record WebConfig
{
    public static WebConfig None { get; } = new();

    public bool IsBlank { get; init; }

    /// <summary>The TLS settings; null for plain HTTP.</summary>
    public ServerTls? Tls { get; init; }

    /// <summary>Whether HTTP/2 is enabled. It is offered only over TLS.</summary>
    public bool Http2 { get; init; } = true;

    public ImmutableArray<KeyValuePair<string, string>> Headers { get; init; } = [];

    public RateLimit? RateLimit { get; init; }

    /// <summary>The bcrypt password hashes by user name; empty if authentication is disabled.</summary>
    public ImmutableDictionary<string, string> Users { get; init; } =
        ImmutableDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The files that these settings were read from. A change to any of them triggers a reload.</summary>
    public ImmutableArray<string> Files { get; init; } = [];
}
