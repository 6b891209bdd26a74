using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ClustermgrExporter.Metrics.Telemetry;

/// <param name="MaxFds">The soft limit on open files; null if unlimited.</param>
internal sealed partial record ProcessReading(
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
            var descriptors = CountDescriptors();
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

    /// <summary>System.IO calls stat for each symbolic link that it lists: 20 ms for 2,000 sockets.</summary>
    private static int CountDescriptors()
    {
        var directory = OperatingSystem.IsLinux() ? OpenDirectory("/proc/self/fd") : 0;
        if (directory == 0)
        {
            throw new IOException("/proc/self/fd cannot be listed");
        }
        var count = -3; // ".", "..", and the descriptor of the listing itself
        while (ReadDirectory(directory) != 0)
        {
            count++;
        }
        _ = CloseDirectory(directory);
        return count;
    }

    [LibraryImport("libc", EntryPoint = "opendir", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint OpenDirectory(string path);

    [LibraryImport("libc", EntryPoint = "readdir")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint ReadDirectory(nint directory);

    [LibraryImport("libc", EntryPoint = "closedir")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int CloseDirectory(nint directory);
}
