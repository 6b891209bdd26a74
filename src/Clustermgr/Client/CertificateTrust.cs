using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Client;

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
