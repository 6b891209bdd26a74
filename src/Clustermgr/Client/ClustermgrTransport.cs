using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Client;

public static class ClustermgrTransport
{
    public const int MaxHeadersKib = 16;

    /// <summary>Long enough to be reused by the slowest schedule, short enough to follow a name that moves.</summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Name of the request's option that is called when a connection is opened for it, and again when the
    /// other side has accepted that.</summary>
    public const string OnConnecting = "on-connecting";

    private static readonly HttpRequestOptionsKey<bool> ConnectedKey = new("connected");

    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnectingKey = new(OnConnecting);

    /// <param name="tls">Null for the system's own trust and no client certificate.</param>
    /// <param name="names">Shared by all transports of the process.</param>
    /// <param name="proxy">Proxy for requests to members; null for direct connections, regardless of the
    /// environment.</param>
    public static SocketsHttpHandler Create(TlsOptions? tls, NameResolver names, HttpProxy? proxy = null)
    {
        var race = new HappyEyeballsConnector();
        return new SocketsHttpHandler
        {
            // A redirect, or a proxy of the environment, would let another server answer in the member's name.
            AllowAutoRedirect = false,
            UseProxy = proxy is not null,
            Proxy = proxy?.ToWebProxy(),
            UseCookies = false,
            // Compression is never requested, and a small body must not decompress to gigabytes.
            AutomaticDecompression = DecompressionMethods.None,
            // Members do not use trace headers.
            ActivityHeadersPropagator = null,
            MaxResponseHeadersLength = MaxHeadersKib,
            // The deadline of the request covers the connect; a second timer would only make two outcomes of one.
            ConnectTimeout = Timeout.InfiniteTimeSpan,
            PooledConnectionIdleTimeout = IdleTimeout,
            // A name may resolve to another address while its connection is busy.
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            // The rest of an oversized body is not drained only to keep its connection.
            MaxResponseDrainSize = 0,
            ConnectCallback = (context, ct) => ConnectAsync(context, names, race, tls, proxy is null, ct),
            SslOptions = SslOptions(tls),
        };
    }

    /// <summary>Whether a new connection was opened for this request; it may still have been sent on an idle
    /// one.</summary>
    public static bool WasConnectedFor(HttpRequestMessage request) =>
        request.Options.TryGetValue(ConnectedKey, out var made) && made;

    [SuppressMessage("Security", "CA5359", Justification = "insecure_skip_verify: the operator asked for it by name.")]
    private static SslClientAuthenticationOptions SslOptions(TlsOptions? tls)
    {
        var options = new SslClientAuthenticationOptions
        {
            // A certificate must not make the exporter fetch URLs: a firewall may drop that, and the handshake would
            // wait.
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
                    // Returning false would hide the reason, which TransportFailure turns into a sentence.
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
        HappyEyeballsConnector race,
        TlsOptions? tls,
        bool isDirect,
        CancellationToken ct
    )
    {
        context.InitialRequestMessage.Options.Set(ConnectedKey, true);
        var addresses = await names.ResolveAsync(context.DnsEndPoint.Host, ct);
        Action<bool>? notify = null;
        if (isDirect)
        {
            context.InitialRequestMessage.Options.TryGetValue(OnConnectingKey, out notify);
        }
        notify?.Invoke(false);
        var stream = await race.ConnectAsync(context.DnsEndPoint.Host, addresses, context.DnsEndPoint.Port, ct);
        notify?.Invoke(true);
        try
        {
            // The handler adds TLS to a plain stream, with the URL's host as TargetHost; another name needs a separate
            // handshake. So does a host with a final dot, which no certificate has.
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
                // As of the handler's own handshake: a connection that is closed during it is a failure of TLS too.
                throw new AuthenticationException(e.Message, e);
            }
            throw;
        }
    }
}
