using System.Diagnostics;

namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>A child process whose output is captured. Disposal kills the process.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private static readonly TimeSpan AfterKill = TimeSpan.FromMinutes(2);

    private readonly Lock _gate = new();
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _error = new();
    private readonly Process _process;

    private ChildProcess(Process process) => _process = process;

    public int Id => _process.Id;

    public bool Ended => _process.HasExited;

    /// <summary>The complete lines that the process has written to stdout so far.</summary>
    public string Output => Read(_output);

    /// <summary>The complete lines that the process has written to stderr so far.</summary>
    public string Error => Read(_error);

    /// <param name="environment">Variables for the child process. It also inherits the test's environment, except for
    /// CLUSTERMGR_* variables.</param>
    public static ChildProcess Start(
        string program,
        IEnumerable<string> arguments,
        IEnumerable<KeyValuePair<string, string>>? environment = null
    )
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (
            var name in start
                .Environment.Keys.Where(name => name.StartsWith("CLUSTERMGR_", StringComparison.Ordinal))
                .ToList()
        )
        {
            start.Environment.Remove(name);
        }
        start.Environment["CLUSTERMGR_EXPORTER_STORAGE_PATH"] = "none"; // never the state of this machine's service
        foreach (var (name, value) in environment ?? [])
        {
            start.Environment[name] = value;
        }
        var child = new ChildProcess(new Process { StartInfo = start });
        child._process.OutputDataReceived += (_, line) => child.Add(child._output, line.Data);
        child._process.ErrorDataReceived += (_, line) => child.Add(child._error, line.Data);
        child._process.Start();
        child._process.BeginOutputReadLine();
        child._process.BeginErrorReadLine();
        return child;
    }

    /// <summary>Writes a line to the process's stdin.</summary>
    public Task TypeAsync(string line, CancellationToken ct) => PressAsync($"{line}\n", ct);

    /// <summary>Writes characters to the process's stdin, without a newline.</summary>
    public async Task PressAsync(string keys, CancellationToken ct)
    {
        await _process.StandardInput.WriteAsync(keys.AsMemory(), ct);
        await _process.StandardInput.FlushAsync(ct);
    }

    /// <summary>Writes the text to the process's stdin, and closes stdin.</summary>
    public async Task TypeAllAsync(string text, CancellationToken ct)
    {
        await _process.StandardInput.WriteAsync(text.AsMemory(), ct);
        _process.StandardInput.Close();
    }

    public void Signal(PosixSignal signal)
    {
        var number = signal switch
        {
            PosixSignal.SIGHUP => 1,
            PosixSignal.SIGINT => 2,
            PosixSignal.SIGTERM => 15,
            _ => throw new ArgumentOutOfRangeException(nameof(signal), signal, "not sent by any test"),
        };
        if (Kill(_process.Id, number) != 0)
        {
            throw new InvalidOperationException($"signal {signal} not sent: {this}");
        }
    }

    /// <summary>Waits until the process has exited and all its output is read; returns the exit code.</summary>
    /// <exception cref="TimeoutException">The process is still running after <paramref name="bound"/>.</exception>
    public async Task<int> EndAsync(TimeSpan bound, CancellationToken ct)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(ct);
        deadline.CancelAfter(bound);
        try
        {
            await _process.WaitForExitAsync(deadline.Token);
            return _process.ExitCode;
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw new TimeoutException($"not ended after {bound}: {this}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // The process has already exited.
        }
        await EndAsync(AfterKill, CancellationToken.None);
        _process.Dispose();
    }

    /// <summary>The command line, output and state of the process, for the message of a failed test.</summary>
    public override string ToString() =>
        $"{Path.GetFileName(_process.StartInfo.FileName)} {string.Join(' ', _process.StartInfo.ArgumentList)}\n"
        + $"-- stdout\n{Output}-- stderr\n{Error}-- {State()}";

    /// <summary>Describes the exit code or, if the process is still running, its socket count and what each thread
    /// waits for.</summary>
    private string State()
    {
        try
        {
            if (_process.HasExited)
            {
                return $"ended with {_process.ExitCode}";
            }
            var threads = Directory
                .GetDirectories($"/proc/{_process.Id}/task")
                .Select(thread =>
                    $"{File.ReadAllText($"{thread}/comm").Trim()} "
                    + $"{File.ReadAllText($"{thread}/stat").Split(") ")[^1][0]} {File.ReadAllText($"{thread}/wchan")}"
                );
            var sockets = Directory
                .GetFiles($"/proc/{_process.Id}/fd")
                .Count(file => new FileInfo(file).LinkTarget?.StartsWith("socket:", StringComparison.Ordinal) is true);
            return $"running for {DateTime.Now - _process.StartTime}, {sockets} sockets, {string.Join(", ", threads)}";
        }
        catch (Exception e) when (e is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            return "just ended";
        }
    }

    private void Add(StringBuilder to, string? line)
    {
        if (line is null)
        {
            return;
        }
        lock (_gate)
        {
            to.Append(line).Append('\n');
        }
    }

    private string Read(StringBuilder from)
    {
        lock (_gate)
        {
            return from.ToString();
        }
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int process, int signal);
}
