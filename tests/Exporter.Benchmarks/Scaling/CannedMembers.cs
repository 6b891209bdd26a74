using System.Collections.Concurrent;

namespace ClustermgrExporter.Benchmarks.Scaling;

/// <summary>An in-memory transport that replays the responses of one healthy simulated cluster, rewritten to the
/// requested member's addresses. Thousands of clusters then cost almost nothing, so only the exporter is
/// measured.</summary>
internal sealed class CannedMembers : HttpMessageHandler
{
    private const string Pattern = "10.0.0.";

    private readonly ConcurrentDictionary<(int Member, string Path), (HttpStatusCode Status, string Body)> _responses =
        new();
    private readonly HttpMessageInvoker _simulated;

    public CannedMembers()
    {
        var cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                Seed = 1,
                MemberHosts = [.. Enumerable.Range(1, 3).Select(i => $"{Pattern}{i}:9998")],
            },
            TimeProvider.System
        );
        _simulated = new HttpMessageInvoker(new SimulatorHandler([cluster], TimeProvider.System));
    }

    /// <summary>Returns a unique host:port for a member. Cluster and member numbers start at 1.</summary>
    public static string Address(int cluster, int member) => $"{Prefix(cluster)}{member}:9998";

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        var url = request.RequestUri!;
        var last = url.Host.LastIndexOf('.') + 1;
        var member = url.Host[last] - '0';
        var path = url.PathAndQuery;
        if (!_responses.TryGetValue((member, path), out var cached))
        {
            using var forwarded = new HttpRequestMessage(HttpMethod.Get, $"http://{Pattern}{member}:9998{path}");
            using var answer = await _simulated.SendAsync(forwarded, ct);
            cached = (answer.StatusCode, await answer.Content.ReadAsStringAsync(ct));
            _responses[(member, path)] = cached;
        }
        await Task.Yield(); // continue on the thread pool, as after real socket I/O
        var body = cached.Body.Replace(Pattern, url.Host[..last], StringComparison.Ordinal);
        return new HttpResponseMessage(cached.Status)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
    }

    private static string Prefix(int cluster) => $"10.{1 + (cluster >> 8)}.{cluster & 255}.";
}
