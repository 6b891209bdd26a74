using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Client;

/// <param name="Roots">The only trusted certificate authorities; null to use the system trust store.</param>
/// <param name="ClientCertificate">Includes the private key; null to present no certificate.</param>
/// <param name="ServerName">Replaces the URL's host in SNI and in certificate verification.</param>
public sealed record TlsOptions(
    X509Certificate2Collection? Roots,
    X509Certificate2? ClientCertificate,
    string? ServerName,
    bool InsecureSkipVerify
)
{
    /// <summary>Intermediate certificates that are sent along with the client certificate.</summary>
    public X509Certificate2Collection ClientChain { get; init; } = [];

    /// <exception cref="InvalidDataException">A PEM file is unreadable or invalid.</exception>
    public static TlsOptions Load(TlsConfig config)
    {
        var (caFile, certFile, keyFile, serverName, insecureSkipVerify) = config;
        if (certFile is null != keyFile is null)
        {
            throw new InvalidDataException(
                "cert_file and key_file go together: give both for a client certificate, or neither"
            );
        }
        var roots = caFile is null ? null : PemFile.ReadCertificates(caFile);
        if (certFile is null)
        {
            return new TlsOptions(roots, null, serverName, insecureSkipVerify);
        }
        var certificates = PemFile.ReadCertificates(certFile);
        var own = PemFile.Pair(certificates, PemFile.ReadKey(keyFile!).Key, certFile, keyFile!);
        return new TlsOptions(roots, own, serverName, insecureSkipVerify) { ClientChain = certificates };
    }
}

/// <summary>Treats every certificate in a CA file as a trust anchor, as OpenSSL's tools and Go do. .NET trusts only
/// self-signed roots.</summary>
public static class CertificateTrust
{
    /// <summary>Whether the chain is valid from the leaf up to any of the authorities. Higher issuers are
    /// ignored.</summary>
    public static bool IsTrusted(X509Chain chain, X509Certificate2Collection authorities)
    {
        var now = TimeProvider.System.GetLocalNow().DateTime; // NotBefore and NotAfter are in local time
        return chain
            .ChainElements.TakeWhile(element =>
                element.ChainElementStatus.All(status =>
                    status.Status is X509ChainStatusFlags.PartialChain or X509ChainStatusFlags.UntrustedRoot
                )
                // OpenSSL does not check the dates of the last certificate of a partial chain.
                && now >= element.Certificate.NotBefore
                && now <= element.Certificate.NotAfter
            )
            // Compare the raw bytes, because Equals compares only the issuer and serial number.
            .Any(element =>
                authorities.Any(authority =>
                    authority.RawDataMemory.Span.SequenceEqual(element.Certificate.RawDataMemory.Span)
                )
            );
    }
}
