namespace ClustermgrExporter.Tests.Support;

/// <summary>Records the requests that pass through, and lets a test override responses.</summary>
internal sealed class RequestRecorder(HttpMessageHandler cluster) : DelegatingHandler(cluster)
{
    public List<string> Requests { get; init; } = [];

    public bool IsRecording { get; init; } = true;

    /// <summary>Returns a replacement response body for a path and query, or null to forward the request.</summary>
    public Func<string, string?> Instead { get; set; } = _ => null;

    /// <summary>Responds to a request, or throws, in place of the cluster. A null result forwards the
    /// request.</summary>
    public Func<HttpRequestMessage, CancellationToken, Task<HttpResponseMessage>?> Intercept { get; set; } =
        (_, _) => null;

    /// <summary>Delays a request.</summary>
    public Func<HttpRequestMessage, Task> Pause { get; set; } = _ => Task.CompletedTask;

    public int Count(string prefix) => Requests.Count(path => path.StartsWith(prefix, StringComparison.Ordinal));

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var path = request.RequestUri!.PathAndQuery;
        if (IsRecording)
        {
            Requests.Add(path);
        }

        await Pause(request);
        return Instead(path) is { } body
            ? new HttpResponseMessage { Content = new StringContent(body), RequestMessage = request }
            : await (Intercept(request, cancellationToken) ?? base.SendAsync(request, cancellationToken));
    }
}
