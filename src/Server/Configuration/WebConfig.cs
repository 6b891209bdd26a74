using System.Net.Security;
using System.Security.Authentication;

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

internal sealed record ServerTls
{
    /// <summary>The server certificate with its private key and intermediate certificates.</summary>
    public required SslStreamCertificateContext Certificate { get; init; }

    public ClientCertificates Clients { get; init; }

    /// <summary>The CAs that client certificates are verified against; empty to use the system's CAs.</summary>
    public X509Certificate2Collection ClientAuthorities { get; init; } = [];

    /// <summary>A client certificate must have one of these subject alternative names; empty allows any name.</summary>
    public ImmutableArray<string> AllowedNames { get; init; } = [];

    public SslProtocols Protocols { get; init; } = SslProtocols.Tls12 | SslProtocols.Tls13;

    /// <summary>The allowed cipher suites; empty to use the system default.</summary>
    public ImmutableArray<TlsCipherSuite> CipherSuites { get; init; } = [];
}

internal enum ClientCertificates
{
    NoClientCert,
    RequestClientCert,
    RequireAnyClientCert,
    VerifyClientCertIfGiven,
    RequireAndVerifyClientCert,
}

/// <summary>A token bucket that allows one request per interval, with bursts of up to
/// <paramref name="Burst"/>.</summary>
internal sealed record RateLimit(TimeSpan Interval, int Burst);

internal sealed record WebConfigResult(
    WebConfig? Config,
    ImmutableArray<string> Errors,
    ImmutableArray<string> Warnings
);
