using System.Collections.Concurrent;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Clustermgr.Configuration;

namespace Clustermgr.Client;

public sealed class CertificateExpiry : DelegatingHandler
{
    private static readonly HttpRequestOptionsKey<CertificateValidity> Key = new("certificate-expiry");

    /// <summary>Cached by host and port, because a reused connection has no handshake to show the
    /// certificate.</summary>
    private readonly ConcurrentDictionary<string, CertificateValidity> _validityByServer = new();

    public CertificateExpiry(SocketsHttpHandler connections)
        : base(connections) => connections.PlaintextStreamFilter = RecordExpiry;

    internal static void Set(HttpRequestMessage request, CertificateValidity validity) =>
        request.Options.Set(Key, validity);

    /// <summary>Returns the validity of the server's certificate, or null for plain HTTP.</summary>
    public static CertificateValidity? Get(HttpResponseMessage response) =>
        response.RequestMessage is { } request && request.Options.TryGetValue(Key, out var validity) ? validity : null;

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
        if (_validityByServer.TryGetValue(request.RequestUri!.Authority, out var validity))
        {
            Set(request, validity);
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
            _validityByServer[request.RequestUri!.Authority] = CertificateValidity.From(certificate);
        }
        return new(context.PlaintextStream);
    }
}
