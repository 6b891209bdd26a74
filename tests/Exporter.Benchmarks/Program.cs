using BenchmarkDotNet.Running;
using ClustermgrExporter.Benchmarks.Checking;
using ClustermgrExporter.Benchmarks.Micro;
using ClustermgrExporter.Benchmarks.Polling;
using ClustermgrExporter.Benchmarks.Scaling;
using ClustermgrExporter.Benchmarks.Scanning;
using ClustermgrExporter.Benchmarks.Serving;
using ClustermgrExporter.Benchmarks.Starting;

// ScaleBenchmark starts this program with "shard" as a child process, which runs until Ctrl-C or SIGTERM.
if (args is ["shard", var shard, var shards, var clusters, var real])
{
    return await ShardProcess.RunAsync(
        int.Parse(shard, CultureInfo.InvariantCulture),
        int.Parse(shards, CultureInfo.InvariantCulture),
        int.Parse(clusters, CultureInfo.InvariantCulture),
        real,
        CancellationToken.None
    )
        ? 0
        : 1;
}

// run.sh builds the exporter and then starts this program. docs/performance.md explains the results.
var quick = args.Contains("--quick");
var verbs = args.Where(arg => arg is not ("--quick" or "--beside" or "--record")).ToList();
if (verbs is ["all"] or [])
{
    verbs =
    [
        "request",
        "parse",
        "render",
        "scrape",
        "serve",
        "concurrent",
        "start",
        "scan",
        "find",
        "report",
        "poll",
        "linear",
    ];
}
using var interrupted = new CancellationTokenSource();
Console.CancelKeyPress += (_, press) =>
{
    press.Cancel = true;
    interrupted.Cancel();
};
var ct = interrupted.Token;
if (verbs is ["fleet", .. var size])
{
    var count = size is [var given] ? int.Parse(given, CultureInfo.InvariantCulture) : FleetProcesses.ClustersEach;
    if (!FleetProcesses.CheckDescriptors(count))
    {
        return 1;
    }
    await HoldFleetAsync(count, ct);
    return 0;
}
foreach (var verb in verbs)
{
    var passed = verb switch
    {
        "request" => Measure<RequestBenchmarks>(),
        "parse" => Measure<ParseBenchmarks>(),
        "render" => Measure<RenderBenchmarks>(),
        "scrape" => Measure<ScrapeBenchmarks>(),
        "serve" => await ServeBenchmark.RunAsync(quick, ct),
        "poll" => await PollBenchmark.RunAsync(quick, ct),
        "linear" => await LinearityBenchmark.RunAsync(quick, ct),
        "concurrent" => await ConcurrentScrapeBenchmark.RunAsync(quick, ct),
        "scan" => await ScanBenchmark.RunAsync(quick, ct),
        "find" => await FindBenchmark.RunAsync(ct),
        "report" => ReportBenchmark.Run(),
        "start" => await StartBenchmark.RunAsync(quick, ct),
        "site" => await SiteBenchmark.RunAsync(ct),
        "scale" => await ScaleBenchmark.RunAsync(quick, ct),
        "check" => await RegressionGate.RunAsync(quick, args.Contains("--record"), ct),
        "versus" => await VersusBenchmark.RunAsync(ct),
        _ => Refuse(verb),
    };
    if (!passed)
    {
        return 1;
    }
}
return 0;

static bool Measure<T>() => !BenchmarkRunner.Run<T>(MicroConfig.Create()).HasCriticalValidationErrors;

// Runs simulated clusters until Ctrl-C, for an exporter that is started separately, such as under a profiler.
static async Task HoldFleetAsync(int clusters, CancellationToken ct)
{
    await using var fleet = await SimulatedFleet.StartAsync(clusters, "poll_interval: 15s\n", options =>
        options with
        {
            SchedulersRun = true,
        }
    );
    Console.WriteLine(
        $"{clusters} clusters of three members are simulated, until Ctrl-C: --config.file={fleet.Config}"
    );
    try
    {
        await Task.Delay(Timeout.Infinite, ct);
    }
    catch (OperationCanceledException)
    {
        // Ctrl-C is the normal way to stop.
    }
}

static bool Refuse(string verb)
{
    Console.Error.WriteLine(
        $"no such benchmark: {verb}; there are request, parse, render, scrape, serve, concurrent, poll, linear, "
            + "scan, find, report, scale, versus, check, fleet and all"
    );
    return false;
}
