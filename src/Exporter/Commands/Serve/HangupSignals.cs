using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>Handles SIGHUP from program start. A signal that arrives before the server is ready is deferred, not
/// dropped, because the configuration may have been read already.</summary>
internal sealed class HangupSignals : IDisposable
{
    private readonly Lock _gate = new();
    private readonly PosixSignalRegistration _registration;
    private Action? _reload;
    private bool _wasSignalled;

    public HangupSignals() =>
        _registration = PosixSignalRegistration.Create(
            PosixSignal.SIGHUP,
            signal =>
            {
                signal.Cancel = true; // by default, SIGHUP terminates the process
                lock (_gate)
                {
                    _wasSignalled = true;
                    _reload?.Invoke();
                }
            }
        );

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
    /// deferred.</summary>
    public void RestoreDefault()
    {
        Dispose();
        if (_wasSignalled)
        {
            Environment.Exit(129);
        }
    }

    public void Dispose() => _registration.Dispose();
}
