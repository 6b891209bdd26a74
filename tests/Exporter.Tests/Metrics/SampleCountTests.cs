namespace ClustermgrExporter.Tests.Metrics;

public sealed class SampleCountTests(ITestOutputHelper output)
{
    /// <summary>Every list of faulty disks, hosts and pages is full.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheWorstCaseStaysBelowTheStatedNumberOfSamples()
    {
        IEnumerable<string> steps =
        [
            .. Enumerable
                .Range(1, 600)
                .Select(disk => $"30 disk {disk * 6} {(disk % 2 == 0 ? "repairing" : "repaired")}"),
            .. Enumerable
                .Range(1, 600)
                .Select(disk => $"30 io {(disk * 6) - 1} {(disk % 2 == 0 ? "corrupt" : "hung")}"),
            .. Enumerable.Range(1, 100).Select(host => $"30 host {host * 3} off"),
        ];
        using var run = new MeasuredRun(
            string.Join("; ", steps),
            new()
            {
                BlobnodesPerIdc = 100,
                DisksPerBlobnode = 12,
                Members = 5,
            }
        );

        var samples = Regex.Count(run.PlayUntil(420).Exporter.Metrics, "(?m)^[a-z]");

        output.WriteLine($"{samples} samples");
        Assert.InRange(samples, Catalogue.MaxSamplesPerCluster / 3, Catalogue.MaxSamplesPerCluster * 3 / 4);
    }
}
