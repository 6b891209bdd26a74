namespace ClustermgrExporter.Tests;

/// <summary>Records the requests that pass, and can answer some of them itself.</summary>
internal sealed class RequestRecorder(HttpMessageHandler cluster) : DelegatingHandler(cluster)
{
    public List<string> Requests { get; init; } = [];

    /// <summary>The body of the answer to a path and query; null to pass it on.</summary>
    public Func<string, string?> Instead { get; set; } = _ => null;

    public int Count(string prefix) => Requests.Count(path => path.StartsWith(prefix, StringComparison.Ordinal));

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var path = request.RequestUri!.PathAndQuery;
        Requests.Add(path);
        return Instead(path) is { } body
            ? Task.FromResult(new HttpResponseMessage { Content = new StringContent(body), RequestMessage = request })
            : base.SendAsync(request, cancellationToken);
    }
}
