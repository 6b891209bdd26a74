namespace ClustermgrExporter.Benchmarks.Processes;

/// <summary>The resource usage of a process at one moment, read from /proc.</summary>
internal sealed record ProcessSample(
    TimeSpan User,
    TimeSpan Kernel,
    long ResidentKib,
    long PeakResidentKib,
    int Descriptors,
    int Threads
)
{
    // /proc reports CPU time in units of 10 ms (USER_HZ), regardless of the kernel's own tick rate.
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    public TimeSpan Cpu => User + Kernel;

    public static ProcessSample Of(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        // Skip the first two fields: the second is the command in parentheses, which may contain spaces. Field N of
        // proc(5) is then fields[N - 3].
        var fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        var status = File.ReadAllLines($"/proc/{pid}/status");
        return new ProcessSample(
            Tick * Number(fields[14 - 3]),
            Tick * Number(fields[15 - 3]),
            Field(status, "VmRSS:"),
            Field(status, "VmHWM:"),
            Directory.GetFileSystemEntries($"/proc/{pid}/fd").Length,
            (int)Number(fields[20 - 3])
        );
    }

    private static long Field(string[] status, string name) =>
        Number(
            status
                .First(line => line.StartsWith(name, StringComparison.Ordinal))[name.Length..]
                .Replace("kB", "", StringComparison.Ordinal)
                .Trim()
        );

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
