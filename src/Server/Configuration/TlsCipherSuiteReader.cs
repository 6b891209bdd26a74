using System.Net.Security;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class TlsCipherSuiteReader
{
    /// <summary>The cipher suites for TLS 1.2 and earlier that Go considers secure.</summary>
    private static readonly ImmutableArray<TlsCipherSuite> SecureSuites =
    [
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
        TlsCipherSuite.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,
    ];

    /// <summary>The TLS 1.3 cipher suites, which are always enabled, as in Go.</summary>
    private static readonly ImmutableArray<TlsCipherSuite> Tls13Suites =
    [
        TlsCipherSuite.TLS_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
    ];

    /// <summary>Returns the configured suites plus the TLS 1.3 suites, or an empty array for the system default. If
    /// only TLS 1.3 suites are listed, TLS 1.2 clients cannot connect, as in Go.</summary>
    public static ImmutableArray<TlsCipherSuite> Read(ConfigSection tls)
    {
        var chosen = new List<TlsCipherSuite>();
        var names = SecureSuites.Concat(Tls13Suites).Select(suite => suite.ToString()).ToArray();
        foreach (var text in tls.Texts("cipher_suites"))
        {
            if (!names.Contains(text))
            {
                tls.Error("cipher_suites", $"holds {Quoted.From(text)}{WordSuggestion.Hint(text, names)}");
                continue;
            }
            chosen.Add(Enum.Parse<TlsCipherSuite>(text));
        }
        return chosen.Count == 0 ? [] : [.. chosen.Union(Tls13Suites)];
    }
}
