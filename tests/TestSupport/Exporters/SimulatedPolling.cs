namespace ClustermgrExporter.Tests.Support;

/// <summary>Base class for tests in which one exporter polls one simulated cluster with the default settings.</summary>
public abstract class SimulatedPolling : IDisposable
{
    private protected ManualClock Clock { get; } = new();
    private protected SimulatedCluster Cluster { get; private set; } = null!;
    private protected RequestRecorder Network { get; private set; } = null!;
    private protected PollingFixture Polled { get; private set; } = null!;
    private protected ClusterAnalysis Analysis => Polled.Analysis;
    private protected VolumeRisk Risk => Analysis.Volumes.Risk;

    public void Dispose()
    {
        Network?.Dispose();
        Cluster?.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected void Start(
        SimulatorOptions options,
        bool scans = false,
        bool access = false,
        Func<string, string?>? instead = null,
        Action<SimulatedCluster>? prepare = null,
        Func<HttpMessageHandler, HttpMessageHandler>? proxy = null
    )
    {
        Cluster = new(options, Clock);
        prepare?.Invoke(Cluster);
        var direct = new SimulatorHandler([Cluster], Clock);
        Network = new(proxy?.Invoke(direct) ?? direct) { Instead = instead ?? (_ => null) };
        Polled = new PollingFixture(transport: _ => new Borrowed(Network), clock: Clock)
        {
            Config = new()
            {
                Clusters =
                [
                    StatusCliFixture.Config(Cluster) with
                    {
                        Proxy = proxy is null ? null : new(ForwardProxy.Url),
                        Access = access ? [new("http://10.4.0.1:9500"), new("http://10.4.1.1:9500")] : [],
                    },
                ],
                VolumeScanInterval = TimeSpan.FromMinutes(scans ? 1 : 0),
            },
        }.Start();
        Polled.Run(30);
    }

    private protected void Play(string commands, double seconds)
    {
        foreach (var command in commands.Split(';', StringSplitOptions.TrimEntries))
        {
            Assert.StartsWith("done", SimulatorCommands.Execute(Cluster, command), StringComparison.Ordinal);
        }
        Polled.Run(seconds);
    }

    /// <summary>Accepts the connection, and never responds.</summary>
    internal static Task<HttpResponseMessage> Hang(HttpRequestMessage request, CancellationToken ct)
    {
        if (request.Options.TryGetValue(new(ClustermgrTransport.OnConnecting), out Action<bool>? onConnecting))
        {
            onConnecting!(true);
        }
        var answer = new TaskCompletionSource<HttpResponseMessage>();
        ct.Register(() => answer.TrySetCanceled(ct));
        return answer.Task;
    }

    internal static Task<HttpResponseMessage> Respond(HttpStatusCode status, string body, string? type = null)
    {
        var content = new ByteArrayContent(Encoding.UTF8.GetBytes(body));
        content.Headers.ContentType = type is null ? null : new(type);
        return Task.FromResult(new HttpResponseMessage(status) { Content = content });
    }

    /// <summary>Protects the shared transport from disposal: a reload disposes the transport of the old
    /// poller.</summary>
    private sealed class Borrowed(HttpMessageHandler network) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            using var invoker = new HttpMessageInvoker(network, disposeHandler: false);
            return await invoker.SendAsync(request, cancellationToken);
        }
    }
}
