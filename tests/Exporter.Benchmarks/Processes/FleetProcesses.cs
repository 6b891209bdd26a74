namespace ClustermgrExporter.Benchmarks.Processes;

/// <summary>Simulated clusters with schedulers in child processes, and an exporter configuration that lists them
/// all.</summary>
internal sealed class FleetProcesses : IAsyncDisposable
{
    /// <summary>A cluster needs about 20 descriptors, and a common limit is 20,000 for each process.</summary>
    public const int ClustersEach = 500;

    private readonly List<BenchmarkProcess> _children = [];

    public string Config { get; } = Path.Combine(Path.GetTempPath(), $"{Path.GetRandomFileName()}.yaml");

    /// <summary>Returns true if the exporter reaches as many members as expected, and otherwise says why the
    /// measurement is invalid.</summary>
    public static async Task<bool> CheckAsync(PublishedExporter exporter, int membersUp, CancellationToken ct)
    {
        var up = Regex.Count(await exporter.ScrapeCompressedAsync(ct), @"(?m)^clustermgr_up\{.*\} 1$");
        if (up != membersUp)
        {
            Console.Error.WriteLine($"{up} members are up, not {membersUp}: the fleet has died, or is overloaded");
        }
        return up == membersUp;
    }

    public async Task StartAsync(int clusters, CancellationToken ct)
    {
        foreach (var (index, part) in Enumerable.Range(0, clusters).Chunk(ClustersEach).Index())
        {
            var listed = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
            _children.Add(
                BenchmarkProcess.Start(
                    "dotnet",
                    [typeof(FleetProcesses).Assembly.Location, "fleet", $"{part.Length}"],
                    line => listed.TrySetResult(line.Split("--config.file=")[^1])
                )
            );
            var yaml = await File.ReadAllTextAsync(await listed.Task.WaitAsync(TimeSpan.FromMinutes(2), ct), ct);
            await File.AppendAllTextAsync(
                Config,
                index == 0
                    ? yaml
                    : yaml.Split("clusters:\n")[1].Replace("name: ", $"name: {index}-", StringComparison.Ordinal),
                ct
            );
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var child in _children)
        {
            await child.DisposeAsync();
        }
        File.Delete(Config);
    }
}
