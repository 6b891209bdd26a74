using BenchmarkDotNet.Attributes;

namespace ClustermgrExporter.Benchmarks.Micro;

/// <summary>Measures parsing the /stat response of a leader with three peers and three IDCs.</summary>
public class ParseBenchmarks
{
    private readonly byte[] _snake = PolledCluster.LeaderStat(ServerVersion.Master2025);
    private readonly byte[] _camel = PolledCluster.LeaderStat(ServerVersion.V35);

    [Benchmark(Description = "parse /stat of master")]
    public object Snake() => StatParser.Parse(_snake).Result!;

    [Benchmark(Description = "parse /stat of v3.5")]
    public object Camel() => StatParser.Parse(_camel).Result!;
}
