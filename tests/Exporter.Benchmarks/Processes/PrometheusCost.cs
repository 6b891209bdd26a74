namespace ClustermgrExporter.Benchmarks.Processes;

/// <summary>Measures the CPU and memory use of a Prometheus that scrapes the exporters, if Prometheus is
/// installed.</summary>
internal static class PrometheusCost
{
    /// <param name="targets">The metrics URLs, which must all have the same path.</param>
    /// <param name="rules">The path of the rule file; null to evaluate no rules.</param>
    /// <returns>The CPU use as a fraction of one core; NaN if Prometheus is not installed.</returns>
    public static async Task<double> MeasureAsync(
        IReadOnlyList<Uri> targets,
        TimeSpan interval,
        string? rules,
        CancellationToken ct
    )
    {
        var folder = Directory.CreateTempSubdirectory("prometheus-").FullName;
        try
        {
            var listed = string.Join(", ", targets.Select(target => $"'{target.Authority}'"));
            await File.WriteAllTextAsync(
                Path.Combine(folder, "prometheus.yml"),
                $"""
                global:
                  scrape_interval: {interval.TotalSeconds}s
                  scrape_timeout: {interval.TotalSeconds}s
                  evaluation_interval: {interval.TotalSeconds}s
                rule_files: [{(rules is null ? "" : $"'{rules}'")}]
                scrape_configs:
                - job_name: clustermgr
                  metrics_path: {targets[0].AbsolutePath}
                  honor_labels: true
                  static_configs: [{"{"} targets: [{listed}] {"}"}]
                """,
                ct
            );
            var port = FreePort();
            await using var prometheus = BenchmarkProcess.Start(
                "prometheus",
                [
                    $"--config.file={folder}/prometheus.yml",
                    $"--storage.tsdb.path={folder}/data",
                    $"--web.listen-address=127.0.0.1:{port}",
                    "--log.level=error",
                ],
                Console.Error.WriteLine
            );
            await Task.Delay(interval * 6, ct); // warm-up: the first scrape creates all series
            var before = ProcessSample.Of(prometheus.Pid).Cpu;
            var clock = Stopwatch.StartNew();
            await Task.Delay(interval * 6, ct);
            var after = ProcessSample.Of(prometheus.Pid);
            using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
            var series = await ValueAsync(http, "sum(scrape_samples_scraped)", ct);
            var recorded = await ValueAsync(http, "count({__name__=~'.+:.+'})", ct);
            var up = await ValueAsync(http, "sum(up)", ct);
            var takes = await ValueAsync(http, "max(scrape_duration_seconds)", ct);
            var cpu = (after.Cpu - before) / clock.Elapsed;
            Report.Line(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Prometheus: {up} of {targets.Count} targets up, {series:0} series, "
                        + $"{(double.IsNaN(recorded) ? 0 : recorded)} recorded, {cpu:P1} of a core, "
                        + $"{Report.Mib(after.ResidentKib)} resident ({after.ResidentKib / series:0.0} KiB a series), "
                        + $"a scrape takes {takes:0.0} s"
                )
            );
            return cpu;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            Report.Line("Prometheus: not measured, there is none on this machine");
            return double.NaN;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<double> ValueAsync(HttpClient http, string query, CancellationToken ct)
    {
        using var answer = JsonDocument.Parse(
            await http.GetStringAsync(
                new Uri($"/api/v1/query?query={Uri.EscapeDataString(query)}", UriKind.Relative),
                ct
            )
        );
        var result = answer.RootElement.GetProperty("data").GetProperty("result");
        return result.GetArrayLength() == 0
            ? double.NaN
            : double.Parse(result[0].GetProperty("value")[1].GetString()!, CultureInfo.InvariantCulture);
    }

    private static int FreePort()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
