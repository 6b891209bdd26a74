using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace ClustermgrExporter.Benchmarks.Scaling;

/// <summary>Runs the exporter's polling and /metrics for one shard in a separate process. Some clusters are polled over
/// real sockets, and the rest through <see cref="CannedMembers"/>.</summary>
internal static partial class ShardProcess
{
    /// <param name="real">The path of the configuration of the clusters with real sockets, as written by
    /// <see cref="Processes.SimulatedFleet"/>.</param>
    /// <param name="clusters">The total number of clusters in all shards.</param>
    public static async Task<bool> RunAsync(int shard, int shards, int clusters, string real, CancellationToken ct)
    {
        ClusterConfig[] all = [.. Real(await File.ReadAllTextAsync(real, ct)), .. Canned(clusters)];
        all = all[..clusters];
        var config = new ExporterConfig
        {
            PollInterval = TimeSpan.FromSeconds(15),
            SchedulerInterval = TimeSpan.Zero,
            Clusters = [.. all.Where(cluster => Shard.Owner(cluster.Name, shards) == shard)],
            Share = new ClusterShare(shard, shards, clusters),
        };
        var sockets = new SharedTransports(new NameResolver());
        using var canned = new CannedMembers();
        var telemetry = new ExporterTelemetry(
            () => new ConfigState(true, DateTimeOffset.UnixEpoch, config.Clusters.Length),
            () => ProcessReading.Read()
        );
        var registry = new ClusterRegistry(
            cluster => cluster.Members[0].Url.IsLoopback ? sockets.Acquire(cluster) : new SharedHandler(canned),
            TimeProvider.System,
            Serilog.Core.Logger.None,
            telemetry.RecordRequest
        );
        await registry.ApplyAsync(config);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        await using var app = builder.Build();
        var own = new ExporterMetrics(telemetry, TimeProvider.System);
        app.Run(new MetricsEndpoint(() => registry.Statuses, own).InvokeAsync);
        await app.StartAsync(ct);
        Console.WriteLine(app.Urls.Single());
        try
        {
            await Task.Delay(Timeout.Infinite, ct);
        }
        catch (OperationCanceledException)
        {
            // Cancellation is the normal way to stop.
        }
        await registry.StopAsync();
        return true;
    }

    private static IEnumerable<ClusterConfig> Real(string yaml) =>
        Cluster()
            .Matches(yaml)
            .Select(match =>
                Made(match.Groups[1].Value, match.Groups[2].Value.Split(", ").Select(url => new Uri(url)))
            );

    private static IEnumerable<ClusterConfig> Canned(int clusters) =>
        Enumerable
            .Range(1, clusters)
            .Select(cluster =>
                Made(
                    string.Create(CultureInfo.InvariantCulture, $"canned-{cluster:00000}"),
                    Enumerable.Range(1, 3).Select(member => new Uri($"http://{CannedMembers.Address(cluster, member)}"))
                )
            );

    private static ClusterConfig Made(string name, IEnumerable<Uri> urls) =>
        new() { Name = name, Members = [.. urls.Select(url => new MemberConfig(url.Authority, url))] };

    /// <summary>Wraps the transport that all clusters share, so that no cluster can dispose it.</summary>
    private sealed class SharedHandler(HttpMessageHandler all) : HttpMessageHandler
    {
        private readonly HttpMessageInvoker _all = new(all, disposeHandler: false);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct) =>
            _all.SendAsync(request, ct);
    }

    [GeneratedRegex(@"- name: (\S+)\n  members: \[([^\]]+)\]")]
    private static partial Regex Cluster();
}
