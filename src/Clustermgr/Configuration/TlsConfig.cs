namespace Clustermgr.Configuration;

/// <summary>TLS settings as in Prometheus' tls_config. The files are in PEM format.</summary>
public sealed record TlsConfig(
    string? CaFile,
    string? CertFile,
    string? KeyFile,
    string? ServerName,
    bool InsecureSkipVerify
)
{
    /// <summary>A hash of the files' contents, so that a certificate renewed at the same path counts as a
    /// change.</summary>
    public string Digest { get; init; } = "";

    /// <summary>The validity of the client certificate; null if there is none.</summary>
    public CertificateValidity? Validity { get; init; }
}
