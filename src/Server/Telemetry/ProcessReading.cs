using System.ComponentModel;
using System.Diagnostics;

namespace ClustermgrExporter.Telemetry;

/// <param name="MaxFds">The soft limit on open files; null if unlimited.</param>
internal sealed record ProcessReading(
    double CpuSeconds,
    long ResidentBytes,
    long VirtualBytes,
    long Threads,
    double StartTimeSeconds,
    long OpenFds,
    long? MaxFds
)
{
    public static ProcessReading? Read()
    {
        try
        {
            // Subtract the descriptor that the directory listing itself has open.
            var descriptors = Directory.GetFileSystemEntries("/proc/self/fd").Length - 1;
            using var process = Process.GetCurrentProcess();
            return new(
                process.TotalProcessorTime.TotalSeconds,
                process.WorkingSet64,
                process.VirtualMemorySize64,
                process.Threads.Count,
                new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000.0,
                descriptors,
                ParseMaxFds(File.ReadLines("/proc/self/limits"))
            );
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or Win32Exception or InvalidOperationException)
        {
            return null;
        }
    }

    public static long? ParseMaxFds(IEnumerable<string> limits)
    {
        const string name = "Max open files";
        var words = limits
            .FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal))
            ?[name.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words is [var soft, ..] && long.TryParse(soft, CultureInfo.InvariantCulture, out var limit)
            ? limit
            : null;
    }
}
