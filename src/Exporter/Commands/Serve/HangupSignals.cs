using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>Handles SIGHUP from program start. A signal that arrives before the server is ready is deferred, not
/// dropped, because the configuration may have been read already.</summary>
internal sealed partial class HangupSignals : IDisposable
{
    /// <summary>SIGHUP, SIG_DFL and SIG_IGN; and room for a struct sigaction, which begins with the handler.</summary>
    private const int Hangup = 1,
        DefaultHandler = 0,
        IgnoreHandler = 1,
        ActionWords = 32;

    private readonly bool _wasIgnored = StopIgnoring();
    private readonly Lock _gate = new();
    private readonly PosixSignalRegistration _registration;
    private Action? _reload;
    private bool _wasSignalled;

    public HangupSignals() => _registration = PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true; // by default, SIGHUP terminates the process
            lock (_gate)
            {
                _wasSignalled = true;
                _reload?.Invoke();
            }
        });

    /// <summary>Calls <paramref name="reload"/> on each future SIGHUP, and once now if a signal was deferred.</summary>
    public void OnHangup(Action reload)
    {
        lock (_gate)
        {
            _reload = reload;
            if (_wasSignalled)
            {
                reload();
            }
        }
    }

    /// <summary>Lets SIGHUP terminate the process again, for commands that do not reload. Exits at once if a signal was
    /// deferred. Under nohup, the signal stays without effect.</summary>
    public void RestoreDefault()
    {
        if (_wasIgnored)
        {
            return;
        }
        Dispose();
        if (_wasSignalled)
        {
            Environment.Exit(129);
        }
    }

    public void Dispose() => _registration.Dispose();

    /// <summary>nohup starts a process with SIGHUP ignored, and .NET installs no handler for such a signal.</summary>
    private static bool StopIgnoring()
    {
        var action = new nint[ActionWords];
        return OperatingSystem.IsLinux()
            && GetAction(Hangup, 0, action) == 0
            && action[0] == IgnoreHandler
            && SetHandler(Hangup, DefaultHandler) == IgnoreHandler;
    }

    [LibraryImport("libc", EntryPoint = "sigaction")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetAction(int signal, nint newAction, [Out] nint[] action);

    [LibraryImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint SetHandler(int signal, nint handler);
}
