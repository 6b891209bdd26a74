using BenchmarkDotNet.Attributes;
using Clustermgr.Client;

namespace ClustermgrExporter.Benchmarks.Micro;

/// <summary>Measures one /stat request, including parsing, over an in-memory transport.</summary>
public class RequestBenchmarks
{
    private readonly ClustermgrClient _client = new(
        new AnsweringHandler(PolledCluster.LeaderStat(ServerVersion.Master2025)),
        new ClientOptions(new Uri("http://10.0.0.1:9998"), null, TimeSpan.FromSeconds(3), 8 << 20),
        TimeProvider.System
    );

    [Benchmark(Description = "one /stat")]
    public async Task<object?> GetStat() => (await _client.GetStatAsync(CancellationToken.None)).Value;

    private sealed class AnsweringHandler(byte[] body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct) =>
            Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(body) });
    }
}
