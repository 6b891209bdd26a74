using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using Clustermgr.Parsing;

namespace ClustermgrExporter;

/// <summary>Ends the process when its own work keeps failing for lack of memory, so that it is restarted. If it went
/// on, polls and scrapes would fail while the health check still passes. Nothing here allocates after the start.
/// </summary>
internal sealed partial class MemoryLimit(Action report)
{
    private const int StandardError = 2,
        AbortSignal = 6;

    /// <summary>A heap that is fuller has no room for a scrape.</summary>
    private const double FullShare = 0.6;

    private static int AbortExitCode;

    private int _failures;

    public static unsafe void Watch(int exitCode)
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
        AbortExitCode = exitCode;
        var limit = new MemoryLimit(() =>
        {
            _ = Write(StandardError, message, (nuint)message.Length);
            // The runtime aborts if one of its own threads runs out of memory.
            _ = Signal(AbortSignal, &OnAbort);
        });
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) => limit.Observe(thrown.Exception);
        // The thread that failed may have been one that the runtime cannot do without.
        ExceptionHandling.SetUnhandledExceptionHandler(unhandled =>
        {
            if (Heap.IsExhausted(unhandled) && !Heap.IsWorkExpendable)
            {
                Exit(exitCode);
            }
            return Heap.IsExhausted(unhandled);
        });
        // Timers and the thread pool stop working when the heap is full, so this has a thread of its own.
        Action<int> wait = seconds => Thread.CurrentThread.Join(TimeSpan.FromSeconds(seconds));
        Func<bool> isFull = IsHeapFull;
        new Thread(() =>
        {
            while (!limit.KeepsFailing(wait, isFull))
            {
                wait(1);
            }
            Exit(exitCode);
        })
        {
            IsBackground = true,
        }.Start();
        // Binding a native function needs memory too.
        _ = Write(StandardError, message, 0);
        _ = Signal(0, null);
    }

    /// <summary>Counts a failed allocation, and reports the first of a shortage.</summary>
    public void Observe(Exception thrown)
    {
        if (thrown is OutOfMemoryException && !Heap.IsWorkExpendable && Interlocked.Increment(ref _failures) == 1)
        {
            report();
        }
    }

    /// <summary>After a failed allocation, waits half a minute. The shortage is over if nothing has failed in the last
    /// third of that time, and the heap has room again: on a full heap, work also stalls without failing.</summary>
    public bool KeepsFailing(Action<int> waitSeconds, Func<bool> isHeapFull)
    {
        if (Volatile.Read(ref _failures) == 0)
        {
            return false;
        }
        waitSeconds(20);
        var before = Volatile.Read(ref _failures);
        waitSeconds(10);
        return isHeapFull() || Interlocked.CompareExchange(ref _failures, 0, before) != before;
    }

    [UnmanagedCallersOnly]
    private static void OnAbort(int signal) => Exit(AbortExitCode);

    private static bool IsHeapFull()
    {
        GC.Collect();
        return GC.GetTotalMemory(forceFullCollection: false) > FullShare * Heap.LimitBytes;
    }

    [LibraryImport("libc", EntryPoint = "write")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Write(int descriptor, byte[] bytes, nuint count);

    [LibraryImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static unsafe partial nint Signal(int signal, delegate* unmanaged<int, void> handler);

    [LibraryImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial void Exit(int code);
}
