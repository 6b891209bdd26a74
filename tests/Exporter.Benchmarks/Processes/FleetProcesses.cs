namespace ClustermgrExporter.Benchmarks.Processes;

/// <summary>Simulated clusters with schedulers in child processes, and an exporter configuration that lists them
/// all.</summary>
internal sealed class FleetProcesses : IAsyncDisposable
{
    /// <summary>A cluster needs up to 25 descriptors, and a common limit is 20,000 for each process.</summary>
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

    /// <summary>Without this check, the runtime reports a lack of descriptors as "Out of memory".</summary>
    public static bool CheckDescriptors(int clusters)
    {
        var needed = (25 * clusters) + 500;
        var limit = Regex.Match(File.ReadAllText("/proc/self/limits"), @"Max open files +(\d+)").Groups[1].Value;
        if (!long.TryParse(limit, out var allowed) || allowed >= needed)
        {
            return true;
        }
        Console.Error.WriteLine(
            $"{clusters} clusters need about {needed} file descriptors, and the limit is {allowed}; "
                + "raise ulimit -Hn, or run several smaller fleets"
        );
        return false;
    }

    /// <param name="settings">YAML lines to put at the top of the configuration file.</param>
    public async Task StartAsync(int clusters, string settings, CancellationToken ct)
    {
        await File.WriteAllTextAsync(Config, $"{settings}clusters:\n", ct);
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
                yaml.Split("clusters:\n")[1].Replace("name: ", $"name: {index}-", StringComparison.Ordinal),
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
