using System.Security.Cryptography.X509Certificates;
using Clustermgr.Configuration;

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
