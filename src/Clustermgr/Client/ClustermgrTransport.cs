using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Clustermgr.Configuration;

namespace Clustermgr.Client;

/// <summary>Creates the HTTP connections to a cluster's processes.</summary>
public static class ClustermgrTransport
{
    public const int MaxHeadersKib = 16;

    /// <summary>Long enough for the slowest poll to reuse a connection, short enough to follow DNS changes.</summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The key of a request option that holds a callback. The callback receives false when a new connection is
    /// being opened for the request, and true when the server has accepted it.</summary>
    public const string OnConnecting = "on-connecting";

    private static readonly HttpRequestOptionsKey<bool> ConnectedKey = new("connected");

    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnectingKey = new(OnConnecting);

    /// <param name="tls">Null to use the system trust store and no client certificate.</param>
    /// <param name="proxy">Null to connect directly, even if the environment sets a proxy.</param>
    public static SocketsHttpHandler Create(TlsOptions? tls, NameResolver names, HttpProxy? proxy = null)
    {
        var connector = new HappyEyeballsConnector();
        return new SocketsHttpHandler
        {
            // A redirect, or a proxy from the environment, would let another server respond in place of the member.
            AllowAutoRedirect = false,
            UseProxy = proxy is not null,
            Proxy = proxy?.ToWebProxy(),
            UseCookies = false,
            // Compression is never requested, and a small body must not decompress to gigabytes.
            AutomaticDecompression = DecompressionMethods.None,
            ActivityHeadersPropagator = null,
            MaxResponseHeadersLength = MaxHeadersKib,
            // The request deadline includes connecting. A second timer would give one failure two possible outcomes.
            ConnectTimeout = Timeout.InfiniteTimeSpan,
            PooledConnectionIdleTimeout = IdleTimeout,
            // Renew busy connections too, so that DNS changes take effect.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            // Close the connection instead of reading the rest of an oversized body.
            MaxResponseDrainSize = 0,
            ConnectCallback = (context, ct) => ConnectAsync(context, names, connector, tls, proxy is null, ct),
            SslOptions = SslOptions(tls),
        };
    }

    /// <summary>Whether a new connection was opened for this request; it may still have been sent on an idle
    /// one.</summary>
    public static bool WasConnectedFor(HttpRequestMessage request) =>
        request.Options.TryGetValue(ConnectedKey, out var connected) && connected;

    [SuppressMessage("Security", "CA5359", Justification = "insecure_skip_verify: the operator asked for it by name.")]
    private static SslClientAuthenticationOptions SslOptions(TlsOptions? tls)
    {
        var options = new SslClientAuthenticationOptions
        {
            // Never download revocation lists or issuers: if a firewall dropped the request, the handshake would hang.
            CertificateChainPolicy = new()
            {
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
        };
        if (tls is null)
        {
            return options;
        }
        if (tls.Roots is { } roots)
        {
            options.CertificateChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
            options.CertificateChainPolicy.CustomTrustStore.AddRange(roots);
            options.RemoteCertificateValidationCallback = (_, _, chain, errors) =>
                errors switch
                {
                    SslPolicyErrors.None => true,
                    SslPolicyErrors.RemoteCertificateChainErrors when CertificateTrust.IsTrusted(chain!, roots) => true,
                    // Throw instead of returning false, so that TransportFailure can report the reason.
                    _ => throw new AuthenticationException(
                        $"{errors} {string.Join(' ', chain?.ChainStatus.Select(status => status.Status) ?? [])}"
                    ),
                };
        }
        if (tls.ClientCertificate is { } certificate)
        {
            options.ClientCertificateContext = SslStreamCertificateContext.Create(
                certificate,
                tls.ClientChain,
                offline: true
            );
        }
        if (tls.InsecureSkipVerify)
        {
            options.RemoteCertificateValidationCallback = static (_, _, _, _) => true;
        }
        return options;
    }

    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context,
        NameResolver names,
        HappyEyeballsConnector connector,
        TlsOptions? tls,
        bool isDirect,
        CancellationToken ct
    )
    {
        if (context.InitialRequestMessage.RequestUri?.Scheme == Uri.UriSchemeHttps)
        {
            OpenSsl.Require("https");
        }
        context.InitialRequestMessage.Options.Set(ConnectedKey, true);
        var addresses = await names.ResolveAsync(context.DnsEndPoint.Host, ct);
        var notify =
            isDirect && context.InitialRequestMessage.Options.TryGetValue(OnConnectingKey, out var callback)
                ? callback
                : null;
        notify?.Invoke(false);
        var stream = await connector.ConnectAsync(context.DnsEndPoint.Host, addresses, context.DnsEndPoint.Port, ct);
        notify?.Invoke(true);
        try
        {
            // SocketsHttpHandler verifies the certificate against the URL's host. To verify another name (server_name,
            // or the host without its trailing dot, which no certificate has), do the TLS handshake here.
            var host = context.DnsEndPoint.Host;
            var name = tls?.ServerName ?? (host.EndsWith('.') ? host.TrimEnd('.') : null);
            if (name is null || context.InitialRequestMessage.RequestUri?.Scheme != Uri.UriSchemeHttps)
            {
                return stream;
            }
            var secured = new SslStream(stream);
            stream = secured;
            var options = SslOptions(tls);
            options.TargetHost = name;
            await secured.AuthenticateAsClientAsync(options, ct);
            return secured;
        }
        catch (Exception e)
        {
            await stream.DisposeAsync();
            if (e is IOException)
            {
                // Like SocketsHttpHandler, treat a connection closed during the handshake as a TLS failure.
                throw new AuthenticationException(e.Message, e);
            }
            throw;
        }
    }
}
