using System.Diagnostics;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs external programs such as promtool and amtool, which tests/run-all.sh installs.</summary>
public static class ExternalTool
{
    /// <summary>Far longer than any tool needs, even at low priority on a busy machine.</summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(10);

    /// <summary>Runs a program until it exits. Skips the test if the program is not installed.</summary>
    /// <param name="program">The name of an executable on the PATH.</param>
    /// <param name="input">The program's standard input; null for no input.</param>
    /// <returns>The exit code, and the lines of stdout and stderr in order of arrival.</returns>
    /// <exception cref="TimeoutException">The program did not exit in time, and was killed.</exception>
    public static async Task<(int Exit, string Output)> RunAsync(
        string program,
        IEnumerable<string> args,
        string? input,
        CancellationToken ct
    )
    {
        Require(program);
        using var process = new Process
        {
            StartInfo = new ProcessStartInfo(program, args)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            },
        };
        // The tools are short-lived Go programs, so trade memory for less garbage collection.
        process.StartInfo.Environment["GOGC"] = "800";
        var output = new StringBuilder();
        process.OutputDataReceived += (_, line) => Add(output, line.Data);
        process.ErrorDataReceived += (_, line) => Add(output, line.Data);
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(ct);
        deadline.CancelAfter(MaxDuration);
        try
        {
            await TypeAsync(process.StandardInput, input, deadline.Token);
            await process.WaitForExitAsync(deadline.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            ct.ThrowIfCancellationRequested();
            throw new TimeoutException($"{program} has not ended after {MaxDuration}; it said: {output}");
        }
        return (process.ExitCode, output.ToString());
    }

    public static bool AreInstalled(params IEnumerable<string> programs) =>
        programs.All(program => Find(program) is not null);

    /// <summary>Returns the path of a program. Without it the test is skipped, but fails in the scripts of tests/,
    /// which install their programs.</summary>
    public static string Require(string program)
    {
        var (path, reason) = (Find(program), $"{program} is not on the PATH; the test scripts install it as root");
        Assert.SkipWhen(
            path is null && Environment.GetEnvironmentVariable("CLUSTERMGR_TEST_PROGRAMS") != "required",
            reason
        );
        return path ?? throw new FileNotFoundException(reason);
    }

    private static async Task TypeAsync(StreamWriter to, string? input, CancellationToken ct)
    {
        try
        {
            await to.WriteAsync((input ?? "").AsMemory(), ct);
            to.Close();
        }
        catch (IOException)
        {
            // The program exited without reading all input. Its exit code and output explain why.
        }
    }

    private static void Add(StringBuilder to, string? line)
    {
        if (line is null)
        {
            return;
        }
        lock (to)
        {
            to.Append(line).Append('\n');
        }
    }

    private static string? Find(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Select(directory => Path.Combine(directory, program))
            .FirstOrDefault(File.Exists);
}
