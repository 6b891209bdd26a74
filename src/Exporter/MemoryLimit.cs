using System.Runtime.InteropServices;
using Clustermgr.Client;

namespace ClustermgrExporter;

/// <summary>Ends the process when its own work keeps failing for lack of memory, so that it is restarted. If it went
/// on, polls and scrapes would fail while the health check still passes. Nothing here allocates after the start.
/// </summary>
internal sealed partial class MemoryLimit(TimeProvider time, Action report, Action exit)
{
    private const int StandardError = 2;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>A longer pause between two failures means that polls, evaluations and scrapes have worked.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(20);

    private readonly Lock _gate = new();
    private long? _firstAt;
    private long _lastAt;

    public static void Watch(int exitCode)
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }
        // The logger and a normal exit need memory, so the message is prepared now and written directly.
        var message = Encoding.UTF8.GetBytes(
            $"out of memory: the heap is limited to {Heap.LimitBytes >> 20} MiB, which is "
                + "75% of the memory limit of the container or unit, or DOTNET_GCHeapHardLimit; raise that limit\n"
        );
        var limit = new MemoryLimit(
            TimeProvider.System,
            () => Write(StandardError, message, (nuint)message.Length),
            () => Exit(exitCode)
        );
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => limit.Observe(thrown.Exception);
        AppDomain.CurrentDomain.UnhandledException += (_, unhandled) =>
        {
            if (Heap.IsExhausted((Exception)unhandled.ExceptionObject))
            {
                Exit(exitCode);
            }
        };
        // Binding a native function needs memory too.
        _ = Write(StandardError, message, 0);
    }

    /// <summary>Reports the first failed allocation of a series, and exits once the series has lasted.</summary>
    public void Observe(Exception thrown)
    {
        if (thrown is not OutOfMemoryException || Heap.IsWorkExpendable)
        {
            return;
        }
        // Waiting for the lock could allocate. The thread that holds it observes the same shortage.
        if (!_gate.TryEnter())
        {
            return;
        }
        try
        {
            var now = time.GetTimestamp();
            var isNew = _firstAt is null || time.GetElapsedTime(_lastAt, now) > MaxPause;
            (_firstAt, _lastAt) = (isNew ? now : _firstAt, now);
            if (isNew)
            {
                report();
            }
            else if (time.GetElapsedTime(_firstAt!.Value, now) >= Patience)
            {
                report();
                exit();
            }
        }
        finally
        {
            _gate.Exit();
        }
    }

    [LibraryImport("libc", EntryPoint = "write")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Write(int descriptor, byte[] bytes, nuint count);

    [LibraryImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void Exit(int code);
}
