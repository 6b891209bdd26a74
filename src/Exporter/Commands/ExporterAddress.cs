using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands;

/// <summary>The address of a running exporter: an HTTP or HTTPS URL, or a Unix socket.</summary>
/// <param name="Url">The base URL of the API, with a trailing slash.</param>
/// <param name="Socket">The path of the Unix socket; null for TCP.</param>
/// <param name="Tls">The CA and client certificate; null to use the system's CAs and no client certificate.</param>
internal sealed record ExporterAddress(Uri Url, string? Socket, Login? Login = null, TlsOptions? Tls = null)
{
    public const string DefaultUrl = "http://127.0.0.1:19998";

    public const string TenantHeader = "X-Scope-OrgID";

    private const string Unix = "unix:";

    public string? Tenant { get; init; }

    /// <summary>Whether nobody has named this exporter. It may watch other clusters under the same names.</summary>
    public bool IsGuessed { get; init; }

    public static Parsed<ExporterAddress> Parse(string text)
    {
        var socket = text.StartsWith(Unix, StringComparison.Ordinal) ? text[Unix.Length..] : null;
        return WebUrl.Parse((socket is null ? text : "http://localhost").TrimEnd('/') + "/") is not { } url
                ? new Invalid($"{Quoted.From(text)} is not an http or https URL; write one such as {DefaultUrl}")
            : url.Scheme == Uri.UriSchemeHttps && OpenSsl.IsMissing ? new Invalid($"{Quoted.From(text)} {OpenSsl.Hint}")
            : new ExporterAddress(url, socket);
    }

    public static Parsed<TlsOptions> ReadAuthority(string file)
    {
        try
        {
            return TlsOptions.Load(new(file, null, null, null, false));
        }
        catch (InvalidDataException e)
        {
            return new Invalid(e.Message);
        }
    }

    public HttpClient Connect(TimeSpan timeout, int maxBytes, HttpMessageHandler? transport = null)
    {
        var client = new HttpClient(transport ?? CreateTransport())
        {
            BaseAddress = Url,
            Timeout = timeout,
            MaxResponseContentBufferSize = maxBytes,
            DefaultRequestHeaders = { { "User-Agent", BuildVersion.UserAgent } },
        };
        client.DefaultRequestHeaders.Authorization = Login?.CreateHeader();
        if (Tenant is not null)
        {
            client.DefaultRequestHeaders.Add(TenantHeader, Tenant);
        }
        return client;
    }

    private SocketsHttpHandler CreateTransport()
    {
        // On loopback, accept any certificate unless a CA is given. This is no weaker than plain HTTP, where any local
        // process could respond too.
        var tls =
            Url.IsLoopback && Tls?.Roots is null
                ? (Tls ?? new TlsOptions(null, null, null, false)) with
                {
                    InsecureSkipVerify = true,
                }
                : Tls;
        var handler = ClustermgrTransport.Create(tls, new NameResolver());
        if (Socket is { } path)
        {
            handler.ConnectCallback = async (_, stop) =>
            {
                var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), stop);
                return new NetworkStream(socket, ownsSocket: true);
            };
        }
        return handler;
    }

    /// <summary>Describes a connection failure or timeout. Returns null for any other exception.</summary>
    /// <param name="authorityFlag">The CA file flag to suggest if the certificate is not trusted.</param>
    public string? DescribeFailure(Exception e, TimeSpan timeout, string authorityFlag) =>
        e switch
        {
            HttpRequestException { HttpRequestError: HttpRequestError.ConfigurationLimitExceeded } =>
                "the response is too large",
            HttpRequestException => TextSanitizer.Clean(
                TransportFailure.FromException(e, Url.Scheme, $"name that with {authorityFlag}").Detail
            ),
            TaskCanceledException { InnerException: TimeoutException } => $"none within {timeout.TotalSeconds} s",
            _ => null,
        };
}
