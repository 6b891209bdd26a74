using System.Net.Security;
using System.Security.Authentication;

namespace ClustermgrExporter.Configuration;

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
