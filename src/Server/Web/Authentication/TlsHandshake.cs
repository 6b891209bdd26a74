using System.Net.Security;
using System.Security.Cryptography;
using Clustermgr.Client;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Web.Authentication;

internal static class TlsHandshake
{
    private const string ClientAuthentication = "1.3.6.1.5.5.7.3.2";

    public static SslServerAuthenticationOptions Options(WebConfig config)
    {
        var tls = config.Tls!;
        return new SslServerAuthenticationOptions
        {
            ServerCertificateContext = tls.Certificate,
            EnabledSslProtocols = tls.Protocols,
            CipherSuitesPolicy = Policy(tls),
            ClientCertificateRequired = tls.Clients != ClientCertificates.NoClientCert,
            RemoteCertificateValidationCallback = (_, certificate, chain, _) =>
                IsAccepted(tls, certificate as X509Certificate2, chain),
            // A client certificate must not be able to make this server fetch URLs.
            CertificateChainPolicy = new X509ChainPolicy
            {
                DisableCertificateDownloads = true,
                RevocationMode = X509RevocationMode.NoCheck,
            },
            AllowRenegotiation = false,
            ApplicationProtocols = config.Http2
                ? [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11]
                : [SslApplicationProtocol.Http11],
        };
    }

    private static CipherSuitesPolicy? Policy(ServerTls tls)
    {
        if (tls.CipherSuites.IsEmpty)
        {
            return null;
        }
        if (OperatingSystem.IsWindows())
        {
            throw new PlatformNotSupportedException("cipher_suites can be chosen on Linux and macOS only");
        }
        return new CipherSuitesPolicy(tls.CipherSuites);
    }

    private static bool IsAccepted(ServerTls tls, X509Certificate2? certificate, X509Chain? presented)
    {
        var trusted = tls.Clients switch
        {
            ClientCertificates.NoClientCert or ClientCertificates.RequestClientCert => true,
            ClientCertificates.RequireAnyClientCert => certificate is not null,
            ClientCertificates.VerifyClientCertIfGiven => certificate is null || IsTrusted(tls, certificate, presented),
            _ => certificate is not null && IsTrusted(tls, certificate, presented),
        };
        return trusted && (tls.AllowedNames.IsEmpty || (certificate is not null && HasAllowedName(tls, certificate)));
    }

    private static bool HasAllowedName(ServerTls tls, X509Certificate2 certificate) =>
        SubjectAlternativeNames.Read(certificate).Any(tls.AllowedNames.Contains);

    /// <summary>Whether the certificate chains to a configured CA, or to a system CA if none is configured.</summary>
    private static bool IsTrusted(ServerTls tls, X509Certificate2 certificate, X509Chain? presented)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(ClientAuthentication));
        if (presented is not null)
        {
            chain.ChainPolicy.ExtraStore.AddRange(presented.ChainPolicy.ExtraStore);
        }
        if (tls.ClientAuthorities.Count == 0)
        {
            return chain.Build(certificate);
        }
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(tls.ClientAuthorities);
        chain.ChainPolicy.ExtraStore.AddRange(tls.ClientAuthorities);
        _ = chain.Build(certificate); // Ignore the result: it is false if the configured CA is an intermediate.
        return CertificateTrust.IsTrusted(chain, tls.ClientAuthorities);
    }
}
