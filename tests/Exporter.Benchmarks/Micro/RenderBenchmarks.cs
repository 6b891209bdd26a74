using BenchmarkDotNet.Attributes;
using Clustermgr.Analysis;
using Clustermgr.Client;

namespace ClustermgrExporter.Benchmarks.Micro;

/// <summary>Measures the work after each poll of a healthy cluster: applying the response, and analyzing the
/// cluster.</summary>
public class RenderBenchmarks
{
    private readonly ClusterAnalysis _analysis = PolledCluster.Poll(1).Analysis;

    [Benchmark(Description = "fold one /stat")]
    public object Fold()
    {
        var snapshot = _analysis.Snapshot;
        return snapshot.Apply(
            0,
            new Answer<StatReading>(
                Outcome.Ok,
                snapshot.Members[0].Reading,
                "",
                snapshot.At,
                TimeSpan.FromMilliseconds(1)
            )
        );
    }

    [Benchmark(Description = "analyse one cluster")]
    public object Analyse() => new ClusterAnalysis(_analysis.Snapshot);
}
