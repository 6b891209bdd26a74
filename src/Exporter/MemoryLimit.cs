using System.Runtime.InteropServices;

namespace ClustermgrExporter;

/// <summary>Ends the process when an allocation fails, so that it is restarted. If it went on, polls and scrapes would
/// fail while the health check still passes.</summary>
internal static partial class MemoryLimit
{
    private const int StandardError = 2;

    public static void ExitWhenReached(int exitCode)
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }
        // The logger and a normal exit need memory, so the message is prepared now and written directly.
        var message = Encoding.UTF8.GetBytes(
            $"out of memory: the heap is limited to {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20} MiB, which is "
                + "75% of the memory limit of the container or unit, or DOTNET_GCHeapHardLimit; raise that limit\n"
        );
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
        {
            if (thrown.Exception is OutOfMemoryException)
            {
                Write(StandardError, message, (nuint)message.Length);
                Exit(exitCode);
            }
        };
        // Binding a native function needs memory too.
        _ = Write(StandardError, message, 0);
    }

    [LibraryImport("libc", EntryPoint = "write")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Write(int descriptor, byte[] bytes, nuint count);

    [LibraryImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void Exit(int code);
}
