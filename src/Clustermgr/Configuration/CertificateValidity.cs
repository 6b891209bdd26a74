using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Configuration;

/// <param name="Lifetime">The time from the start of the certificate's validity to its expiry.</param>
public sealed record CertificateValidity(DateTimeOffset ExpiresAt, TimeSpan Lifetime)
{
    public static CertificateValidity From(X509Certificate2 certificate)
    {
        var expiresAt = certificate.NotAfter.ToUniversalTime();
        return new(expiresAt, expiresAt - certificate.NotBefore.ToUniversalTime());
    }

    /// <summary>Whether the ticket ExporterCertificateExpires applies, with its default threshold.</summary>
    public bool ExpiresSoon(DateTimeOffset now) =>
        ExpiresAt - now < TimeSpan.FromDays(14) && ExpiresAt - now <= Lifetime / 5;
}
