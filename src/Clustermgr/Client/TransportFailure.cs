using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Clustermgr.Configuration;

namespace Clustermgr.Client;

/// <summary>Turns the exception of a failed request into an outcome and an error text.</summary>
public static class TransportFailure
{
    internal const string ClientRejected = "it rejects the exporter's client certificate; renew or set tls.cert_file";
    private const string Unresolved = "the host name does not resolve; check the URL and DNS";

    /// <param name="scheme">The URL's scheme, used to suggest https when http may be a mistake.</param>
    /// <param name="howToTrust">The advice for a certificate from an unknown authority.</param>
    public static (Outcome Outcome, string Detail) FromException(
        Exception exception,
        string scheme,
        string howToTrust = "set tls.ca_file"
    ) =>
        (exception as HttpRequestException)?.HttpRequestError switch
        {
            _ when exception.GetBaseException() is OpenSslMissingException missing => (Outcome.Tls, missing.Message),
            _ when IsCertificateAlert(exception) => (Outcome.Tls, $"TLS handshake failed: {ClientRejected}"),
            HttpRequestError.NameResolutionError => (Outcome.Dns, Unresolved),
            HttpRequestError.ProxyTunnelError
                when exception is HttpRequestException { StatusCode: HttpStatusCode.ProxyAuthenticationRequired } => (
                Outcome.HttpError,
                "HTTP 407: the proxy requires credentials, or rejects them; check proxy_auth"
            ),
            HttpRequestError.SecureConnectionError => FromTlsFailure(exception, howToTrust),
            HttpRequestError.InvalidResponse => (
                Outcome.Invalid,
                $"not an HTTP answer: {exception.GetBaseException().Message}"
            ),
            HttpRequestError.ConfigurationLimitExceeded => (
                Outcome.TooLarge,
                $"the headers are larger than {ClustermgrTransport.MaxHeadersKib} KiB"
            ),
            HttpRequestError.ResponseEnded => (
                Outcome.Refused,
                scheme == Uri.UriSchemeHttp
                    ? "connection closed before an answer; perhaps the port speaks TLS: write https://"
                    : "connection closed before an answer"
            ),
            _ => FromCause(exception, howToTrust),
        };

    /// <summary>Whether the kernel reported the host as unreachable or down, or the connection as timed out.</summary>
    public static bool IsUnreachable(Exception exception) =>
        exception.GetBaseException()
            is SocketException
            {
                SocketErrorCode: SocketError.HostUnreachable or SocketError.HostDown or SocketError.TimedOut
            };

    public static bool IsReset(Exception exception) =>
        exception.GetBaseException()
            is SocketException
            {
                SocketErrorCode: SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.Shutdown
            };

    /// <summary>With TLS 1.3, the server's alert about our certificate arrives after the handshake, in place of the
    /// response.</summary>
    private static bool IsCertificateAlert(Exception exception) =>
        exception.GetBaseException().Message.Split(" alert ") is [_, var alert]
        && (alert.Contains("certificate", StringComparison.Ordinal) || alert == "unknown ca");

    private static (Outcome, string) FromCause(Exception exception, string howToTrust)
    {
        for (var e = exception; e is not null; e = e.InnerException)
        {
            if (e is AuthenticationException)
            {
                return FromTlsFailure(exception, howToTrust);
            }
            if (e is SocketException socket)
            {
                return FromSocketError(socket);
            }
        }
        return (Outcome.Refused, $"connection lost before an answer: {exception.GetBaseException().Message}");
    }

    private static (Outcome, string) FromSocketError(SocketException e) =>
        e.SocketErrorCode switch
        {
            SocketError.ConnectionRefused => (Outcome.Refused, "connection refused"),
            _ when IsReset(e) => (Outcome.Refused, "connection reset before an answer"),
            SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain or SocketError.NoRecovery => (
                Outcome.Dns,
                Unresolved
            ),
            // The kernel's TCP timeout expired before the request deadline.
            SocketError.TimedOut => (Outcome.Timeout, "the connection timed out"),
            _ => (Outcome.Refused, $"no connection: {e.Message}"),
        };

    private static (Outcome, string) FromTlsFailure(Exception exception, string howToTrust) =>
        (Outcome.Tls, $"TLS handshake failed: {DescribeTlsFailure(exception.GetBaseException().Message, howToTrust)}");

    // The cause is available only as an exception message, but the enum names in that message are stable API.
    private static string DescribeTlsFailure(string message, string howToTrust)
    {
        bool Mentions(string flag) => message.Contains(flag, StringComparison.Ordinal);
        var otherName = Mentions(nameof(SslPolicyErrors.RemoteCertificateNameMismatch));
        return otherName && Mentions(nameof(SslPolicyErrors.RemoteCertificateChainErrors))
                ? "its certificate is for another name, and not trusted; set tls.server_name and tls.ca_file"
            : otherName ? "its certificate is for another name; set tls.server_name"
            : Mentions(nameof(X509ChainStatusFlags.NotTimeValid))
                ? "its certificate has expired or is not valid yet; renew it, or compare the clocks"
            : Mentions(nameof(X509ChainStatusFlags.UntrustedRoot))
            || Mentions(nameof(X509ChainStatusFlags.PartialChain))
                ? $"its certificate is not from a trusted authority; {howToTrust}"
            // .NET's message mentions a "frame" if the server's reply is not TLS.
            : Mentions("frame") ? "the port does not speak TLS; write http://"
            : message;
    }
}
