using Refit;

namespace Clustermgr.Client;

/// <summary>Creates the clients of every HTTP API that this program calls. Call them within
/// <see cref="Deadline.RunAsync"/>.</summary>
public static class HttpApi
{
    /// <summary>Transport exceptions are passed through unchanged, so that their cause can be reported.</summary>
    private static readonly RefitSettings RefitOptions = new()
    {
        TransportExceptionFactory = static (_, exception, _) => exception,
        CaptureMethodArguments = false,
    };

    /// <typeparam name="T">An interface whose methods return HttpResponseMessage: bodies are streamed and any status
    /// passes.</typeparam>
    /// <param name="transport">Not disposed with the client: the members of a cluster share one.</param>
    /// <param name="baseUrl">The paths of the interface are below it.</param>
    public static T Create<T>(HttpMessageHandler transport, Uri baseUrl) => Create<T>(CreateClient(transport, baseUrl));

    /// <summary>Creates the client of a member, which may require a token.</summary>
    public static T Create<T>(HttpMessageHandler transport, ClientOptions options, TimeProvider time) =>
        Create<T>(CreateClient(transport, options, time));

    internal static T Create<T>(HttpClient client) => RestService.ForGenerated<T>(client, RefitOptions);

    internal static HttpClient CreateClient(HttpMessageHandler transport, ClientOptions options, TimeProvider time) =>
        CreateClient(
            options.Secret is { } secret ? new TokenHandler(secret, options.BaseUrl, time, transport) : transport,
            options.BaseUrl
        );

    private static HttpClient CreateClient(HttpMessageHandler transport, Uri baseUrl) =>
        new(transport, disposeHandler: false)
        {
            BaseAddress = baseUrl,
            Timeout = Timeout.InfiniteTimeSpan,
            // A caching proxy would go on answering for a member that is dead.
            DefaultRequestHeaders = { { "User-Agent", BuildVersion.UserAgent }, { "Cache-Control", "no-cache" } },
        };

    /// <summary>True for failures of the network. Any other exception is a bug and must not become an
    /// outcome.</summary>
    public static bool IsFailure(Exception e) =>
        e is TimeoutException or OperationCanceledException or HttpRequestException or IOException;
}
