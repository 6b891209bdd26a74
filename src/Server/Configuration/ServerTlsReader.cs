using System.Net.Security;
using System.Security.Cryptography;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the block tls_server_config of the web configuration.</summary>
internal sealed class ServerTlsReader(string folder, DateTimeOffset now)
{
    private const string Inline =
        "is refused: certificates and keys are renewed while this runs, so they must be in files; ";

    private static readonly Dictionary<string, string> RefusedKeys = new(StringComparer.Ordinal)
    {
        ["cert"] = $"{Inline}name one by cert_file",
        ["key"] = $"{Inline}name one by key_file",
        ["client_ca"] = $"{Inline}name one by client_ca_file",
        ["curve_preferences"] =
            "is refused: .NET cannot choose curves; remove it, and OpenSSL offers X25519, P-256, P-384 and P-521",
    };

    /// <summary>Returns the TLS settings (null for plain HTTP or after an error) and the files that they refer
    /// to.</summary>
    public (ServerTls? Tls, ImmutableArray<string> Files) Read(ConfigSection top)
    {
        if (top.Section("tls_server_config", RefusedKeys) is not { } tls)
        {
            return (null, []);
        }
        var cert = ResolveFile(tls, "cert_file");
        var key = ResolveFile(tls, "key_file");
        var ca = ResolveFile(tls, "client_ca_file");
        var clients = tls.Parse("client_auth_type", ParseClientAuthType);
        CheckClients(tls, clients, ca);
        var protocols = TlsVersionReader.Read(tls);
        var suites = TlsCipherSuiteReader.Read(tls);
        if (tls.Flag("prefer_server_cipher_suites") == false)
        {
            tls.Warning("prefer_server_cipher_suites", "has no effect, as in Go since 1.17");
        }
        if (cert is null || key is null)
        {
            // An empty mapping means plain HTTP, as in Prometheus' exporter-toolkit.
            if (!tls.IsEmpty)
            {
                var missing = cert is null ? "cert_file" : "key_file";
                tls.Problems.Error(tls.Line, $"{tls.Path} has no {missing}; TLS needs both");
            }
            return (null, []);
        }
        var certificate = ReadCertificate(tls, cert, key);
        var authorities = TlsFiles.ReadCertificates(tls, "client_ca_file", ca) ?? [];
        return (
            certificate is null
                ? null
                : new ServerTls
                {
                    Certificate = certificate,
                    Clients = clients,
                    ClientAuthorities = authorities,
                    AllowedNames = tls.Texts("client_allowed_sans"),
                    Protocols = protocols,
                    CipherSuites = suites,
                },
            [.. ((string?[])[cert, key, ca]).OfType<string>()]
        );
    }

    private string? ResolveFile(ConfigSection tls, string key) =>
        tls.Text(key) is { Length: > 0 } path ? Path.Combine(folder, path) : null;

    private SslStreamCertificateContext? ReadCertificate(ConfigSection tls, string cert, string key)
    {
        if (TlsFiles.ReadPair(tls, cert, key) is not var (own, all))
        {
            return null;
        }
        try
        {
            if (own.NotAfter.ToUniversalTime() < now.UtcDateTime)
            {
                tls.Warning("cert_file", $"{Quoted.From(cert)} has expired; renew it");
            }
            return SslStreamCertificateContext.Create(own, all, offline: true);
        }
        catch (CryptographicException e)
        {
            tls.Error("cert_file", e.Message);
            return null;
        }
    }

    private static Parsed<ClientCertificates> ParseClientAuthType(string text)
    {
        var names = Enum.GetNames<ClientCertificates>();
        return text switch
        {
            "" => ClientCertificates.NoClientCert,
            "RequireClientCert" => ClientCertificates.RequireAnyClientCert, // the exporter-toolkit's former name
            _ when names.Contains(text) => Enum.Parse<ClientCertificates>(text),
            _ => new Invalid($"is {Quoted.From(text)}{WordSuggestion.Hint(text, names)}"),
        };
    }

    private static void CheckClients(ConfigSection tls, ClientCertificates clients, string? ca)
    {
        if (ca is not null && clients == ClientCertificates.NoClientCert)
        {
            tls.Error(
                "client_ca_file",
                "has no effect while client_auth_type asks for no certificate; set it to RequireAndVerifyClientCert"
            );
        }
        if (
            tls.Has("client_allowed_sans")
            && clients is not (ClientCertificates.RequireAnyClientCert or ClientCertificates.RequireAndVerifyClientCert)
        )
        {
            tls.Error(
                "client_allowed_sans",
                "needs a client_auth_type that requires a certificate; set it to RequireAndVerifyClientCert"
            );
        }
    }
}
