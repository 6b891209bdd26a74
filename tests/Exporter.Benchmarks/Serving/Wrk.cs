namespace ClustermgrExporter.Benchmarks.Serving;

/// <summary>One run of the load generator wrk, with one thread and 16 keep-alive connections.</summary>
internal sealed partial record Wrk(double RequestsPerSecond)
{
    public static async Task<Wrk> RunAsync(Uri url, bool gzip, TimeSpan duration, CancellationToken ct)
    {
        // Raise wrk's default timeout of 2 s, which would count a slow response from a busy server as a failure.
        List<string> arguments =
        [
            "-t1",
            "-c16",
            "--timeout",
            "30s",
            $"-d{(int)duration.TotalSeconds}s",
            "-H",
            $"Accept: {PrometheusHeaders.Accept}",
        ];
        if (gzip)
        {
            arguments.AddRange(["-H", "Accept-Encoding: gzip"]);
        }
        var said = new List<string>();
        await using (var child = BenchmarkProcess.Start("wrk", [.. arguments, url.ToString()], said.Add))
        {
            // The deadline also ends a run in which the server never responds.
            await child.ExitAsync(duration + TimeSpan.FromSeconds(30), ct);
        }
        return Read(string.Join('\n', said));
    }

    private static Wrk Read(string output)
    {
        if (Rate().Match(output) is not { Success: true } rate)
        {
            throw new InvalidOperationException($"wrk did not count its requests:\n{output}");
        }
        if (
            output.Contains("Non-2xx", StringComparison.Ordinal)
            || output.Contains("Socket errors", StringComparison.Ordinal)
        )
        {
            throw new InvalidOperationException($"wrk saw failures, so its rate means nothing:\n{output}");
        }
        return new Wrk(double.Parse(rate.Groups[1].ValueSpan, CultureInfo.InvariantCulture));
    }

    [GeneratedRegex(@"Requests/sec:\s+([\d.]+)")]
    private static partial Regex Rate();
}
