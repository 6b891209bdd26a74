namespace ClustermgrExporter.Benchmarks.Processes;

/// <summary>A child process of a benchmark. Disposal stops the process.</summary>
internal sealed class BenchmarkProcess : IAsyncDisposable
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(15);

    private readonly Process _process;

    private BenchmarkProcess(Process process) => _process = process;

    public int Pid => _process.Id;

    public bool HasExited => _process.HasExited;

    /// <summary>Starts the program, and passes each line of its stdout and stderr to
    /// <paramref name="output"/>.</summary>
    public static BenchmarkProcess Start(string program, IEnumerable<string> arguments, Action<string> output)
    {
        var info = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        info.Environment["CLUSTERMGR_EXPORTER_STORAGE_PATH"] = "none";
        var process = new Process { StartInfo = info };
        DataReceivedEventHandler take = (_, line) =>
        {
            if (line.Data is { } text)
            {
                output(text);
            }
        };
        process.OutputDataReceived += take;
        process.ErrorDataReceived += take;
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return new BenchmarkProcess(process);
    }

    /// <summary>Waits until the process exits.</summary>
    /// <exception cref="TimeoutException">The process is still running after <paramref name="deadline"/>.</exception>
    public async Task ExitAsync(TimeSpan deadline, CancellationToken ct)
    {
        // WaitForExitAsync also waits until the last line of output has been delivered.
        await _process.WaitForExitAsync(ct).WaitAsync(deadline, ct);
    }

    /// <summary>Sends SIGTERM, so that the process can stop its own children, and kills it after a grace
    /// period.</summary>
    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            using var kill = Process.Start("kill", ["-TERM", $"{Pid}"]);
            await kill.WaitForExitAsync();
            using var patience = new CancellationTokenSource(GracePeriod);
            try
            {
                await _process.WaitForExitAsync(patience.Token);
            }
            catch (OperationCanceledException)
            {
                _process.Kill(entireProcessTree: true);
                Console.Error.WriteLine(
                    $"process {Pid} ignored SIGTERM for {GracePeriod.TotalSeconds} s and was killed"
                );
            }
        }
        _process.Dispose();
    }
}
