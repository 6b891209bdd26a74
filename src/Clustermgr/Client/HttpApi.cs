using Clustermgr.Parsing;
using Refit;

namespace Clustermgr.Client;

/// <summary>Creates Refit clients. They have no timeout, so call them inside <see cref="Deadline.RunAsync"/>.</summary>
public static class HttpApi
{
    /// <summary>Transport exceptions are passed through unchanged, so that their cause can be reported.</summary>
    private static readonly RefitSettings RefitOptions = new()
    {
        TransportExceptionFactory = static (_, exception, _) => exception,
        CaptureMethodArguments = false,
    };

    /// <typeparam name="T">A Refit interface whose methods return HttpResponseMessage, so that bodies are streamed and
    /// error statuses do not throw.</typeparam>
    /// <param name="transport">Not disposed with the client, because the members of a cluster share it.</param>
    public static T Create<T>(HttpMessageHandler transport, Uri baseUrl) => Create<T>(CreateClient(transport, baseUrl));

    public static T Create<T>(HttpMessageHandler transport, ClientOptions options, TimeProvider time) =>
        Create<T>(CreateClient(transport, options, time));

    internal static T Create<T>(HttpClient client) => RestService.ForGenerated<T>(client, RefitOptions);

    internal static HttpClient CreateClient(HttpMessageHandler transport, ClientOptions options, TimeProvider time) =>
        CreateClient(
            options.Secret is { } secret ? new TokenHandler(secret, options.BaseUrl, time, transport) : transport,
            options.BaseUrl
        );

    private static HttpClient CreateClient(HttpMessageHandler transport, Uri baseUrl)
    {
        var client = new HttpClient(transport, disposeHandler: false)
        {
            BaseAddress = baseUrl,
            Timeout = Timeout.InfiniteTimeSpan,
        };

        // A validated header would be copied and formatted again for each request.
        client.DefaultRequestHeaders.TryAddWithoutValidation("User-Agent", BuildVersion.UserAgent);

        // Without no-cache, a caching proxy would keep responding for a dead member.
        client.DefaultRequestHeaders.TryAddWithoutValidation("Cache-Control", "no-cache");
        return client;
    }

    /// <summary>True for network failures. Any other exception is a fault of this process, and must not be caught.
    /// </summary>
    public static bool IsFailure(Exception e) =>
        e is TimeoutException or OperationCanceledException or HttpRequestException or IOException
        && !Heap.IsExhausted(e);
}
