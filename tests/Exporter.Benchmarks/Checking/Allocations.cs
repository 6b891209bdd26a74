using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Timing;
using ClustermgrExporter.Benchmarks.Micro;
using ClustermgrExporter.History;
using ClustermgrExporter.Metrics;
using ClustermgrExporter.Metrics.Exposition;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Benchmarks.Checking;

/// <summary>Measures the bytes that the exporter's code allocates, which do not depend on the load of the
/// machine.</summary>
internal static class Allocations
{
    private const int Warmup = 2000,
        Times = 2000;

    /// <summary>The bytes allocated by one poll of a healthy leader's /stat over an in-memory transport: request,
    /// parsing, analysis, publication and history. Conditions are evaluated on every third poll, as for three
    /// members.</summary>
    public static double OfPoll()
    {
        var time = TimeProvider.System;
        var known = PolledCluster.Poll(1);
        var clock = new SteadyClock(time);
        var publication = new ClusterPublication(
            known.Analysis,
            new ClusterHistory("cluster-1", new(TimeProvider.System)),
            new ThrottledLog(Serilog.Core.Logger.None, "cluster-1", clock)
        );
        var state = new ClusterState(known.Analysis, clock, publication.Publish);
        using var transport = new AnsweringHandler(PolledCluster.LeaderStat(ServerVersion.Master2025));
        var clients = known.Snapshot.Members.Select(member => new ClustermgrClient(
            transport,
            new ClientOptions(new Uri($"http://{member.Name}"), null, TimeSpan.FromSeconds(3), 8 << 20),
            time
        ));
        var collector = new ClusterCollector([.. clients], state, clock);
        var leader = known.Analysis.Raft.Leader is { } leading
            ? known.Snapshot.Members.ToList().FindIndex(member => member.Name == leading.Name)
            : throw new InvalidOperationException("the simulated cluster has no leader");
        var answers = 0;
        return Measure(() =>
        {
            collector.CollectStatAsync(leader, CancellationToken.None).GetAwaiter().GetResult();
            if (++answers % 3 == 0 && state.Analysis.Diagnosis.Conditions.IsEmpty)
            {
                throw new InvalidOperationException("no condition was decided");
            }
        });
    }

    /// <summary>The bytes allocated to render and compress the metrics of one cluster, without cached output.</summary>
    public static double OfScrape()
    {
        var analysis = PolledCluster.Poll(1).Analysis;
        var own = new ExporterLines([], []);
        return Measure(() =>
        {
            if (Compress(new MetricsBody([new ClusterStatus(analysis)], own)) == 0)
            {
                throw new InvalidOperationException("nothing was compressed");
            }
        });
    }

    /// <summary>The average size of a series in bytes, plain and compressed, in a scrape of 100 clusters.</summary>
    public static (double Plain, double Gzip) BytesOfSeries()
    {
        var pages = Enumerable.Range(1, 100).Select(number => PolledCluster.Poll(number).Status);
        var page = new MetricsBody([.. pages], new ExporterLines([], []));
        using var text = new MemoryStream();
        page.WriteTo(text, MetricsFormat.Text004);
        var lines = Encoding.UTF8.GetString(text.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var series = (double)lines.Count(line => line[0] != '#');
        return (text.Length / series, Compress(page) / series);
    }

    /// <returns>The size of the gzip-compressed metrics in bytes.</returns>
    private static long Compress(MetricsBody page) =>
        MetricsEndpoint.Render(page, MetricsFormat.Text004, gzip: true).Length;

    private static double Measure(Action work)
    {
        for (var i = 0; i < Warmup; i++)
        {
            work();
        }
        // This counts the allocations of all threads, which is safe because nothing else runs in this process.
        var before = GC.GetTotalAllocatedBytes(precise: true);
        for (var i = 0; i < Times; i++)
        {
            work();
        }
        return (GC.GetTotalAllocatedBytes(precise: true) - before) / (double)Times;
    }

    private sealed class AnsweringHandler(byte[] body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct) =>
            Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(body) });
    }
}
