using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Client;

public sealed class CertificateExpiry : DelegatingHandler
{
    private static readonly HttpRequestOptionsKey<DateTimeOffset> Key = new("certificate-expiry");

    /// <summary>Cached by host and port, because a reused connection has no handshake to show the
    /// certificate.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _expiryByServer = new();

    public CertificateExpiry(SocketsHttpHandler connections)
        : base(connections) => connections.PlaintextStreamFilter = RecordExpiry;

    internal static void Set(HttpRequestMessage request, DateTimeOffset at) => request.Options.Set(Key, at);

    /// <summary>Returns the expiry time of the server's certificate, or null for plain HTTP.</summary>
    public static DateTimeOffset? Get(HttpResponseMessage response) =>
        response.RequestMessage is { } request && request.Options.TryGetValue(Key, out var at) ? at : null;

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => IsSecure(request) ? SendSecureAsync(request, cancellationToken) : base.SendAsync(request, cancellationToken);

    private async Task<HttpResponseMessage> SendSecureAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var response = await base.SendAsync(request, cancellationToken);
        if (_expiryByServer.TryGetValue(request.RequestUri!.Authority, out var at))
        {
            Set(request, at);
        }
        return response;
    }

    private static bool IsSecure(HttpRequestMessage request) => request.RequestUri?.Scheme == Uri.UriSchemeHttps;

    /// <summary>Called for each new connection, after the handshake.</summary>
    private ValueTask<Stream> RecordExpiry(SocketsHttpPlaintextStreamFilterContext context, CancellationToken ct)
    {
        var request = context.InitialRequestMessage;
        if (
            IsSecure(request)
            && context.PlaintextStream is SslStream { RemoteCertificate: X509Certificate2 certificate }
        )
        {
            _expiryByServer[request.RequestUri!.Authority] = certificate.NotAfter; // converted from local time
        }
        return new(context.PlaintextStream);
    }
}
