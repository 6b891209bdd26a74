using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace ClustermgrExporter.Configuration;

/// <summary>The TLS, authentication and HTTP settings from --web.config.file.</summary>
internal sealed record WebConfig
{
    /// <summary>The default: plain HTTP without authentication.</summary>
    public static WebConfig None { get; } = new();

    /// <summary>Whether the file exists but contains no settings.</summary>
    public bool IsBlank { get; init; }

    /// <summary>The TLS settings; null for plain HTTP.</summary>
    public ServerTls? Tls { get; init; }

    /// <summary>Whether HTTP/2 is enabled. It is offered only over TLS.</summary>
    public bool Http2 { get; init; } = true;

    /// <summary>Headers that are added to every response.</summary>
    public ImmutableArray<KeyValuePair<string, string>> Headers { get; init; } = [];

    public RateLimit? RateLimit { get; init; }

    /// <summary>The bcrypt password hashes by user name; empty if authentication is disabled.</summary>
    public ImmutableDictionary<string, string> Users { get; init; } =
        ImmutableDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The files that these settings were read from. A change to any of them triggers a reload.</summary>
    public ImmutableArray<string> Files { get; init; } = [];
}

/// <summary>The server's TLS settings, with the certificates already loaded.</summary>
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

/// <summary>The policy for client certificates. The names are those of Go's tls.ClientAuthType.</summary>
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

/// <summary>The result of reading the web configuration. Config is null if there are errors.</summary>
internal sealed record WebConfigResult(
    WebConfig? Config,
    ImmutableArray<string> Errors,
    ImmutableArray<string> Warnings
);
