using ClustermgrExporter.Hosting;
using Microsoft.Extensions.Hosting.Systemd;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>Sends sd_notify messages: ready, reloading, stopping, and watchdog pings while polling makes progress. Does
/// nothing unless systemd started the process.</summary>
/// <param name="status">Returns the text that <c>systemctl status</c> shows.</param>
/// <param name="onFailure">Called once with the reason if a notification fails. The exporter keeps running.</param>
internal sealed class SystemdNotifications(
    ISystemdNotifier notifier,
    Func<string> status,
    Action<string> onFailure,
    TimeProvider time
) : IAsyncDisposable
{
    /// <summary>Watchdog pings per WatchdogSec interval, so that one or two late pings do no harm.</summary>
    private const int PingsPerInterval = 4;

    private PeriodicTimer? _timer;
    private Task _watchdog = Task.CompletedTask;
    private int _failed;

    /// <summary>Returns the watchdog interval from WATCHDOG_USEC; null if no watchdog is set for this
    /// process.</summary>
    public static TimeSpan? Watchdog(IReadOnlyDictionary<string, string> environment, int processId) =>
        long.TryParse(
            environment.GetValueOrDefault("WATCHDOG_USEC"),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var microseconds
        )
        && microseconds > 0
        && environment.GetValueOrDefault("WATCHDOG_PID", $"{processId}") == $"{processId}"
            ? TimeSpan.FromMicroseconds(microseconds)
            : null;

    public void Ready(TimeSpan? watchdog, PollWatchdog polls)
    {
        NotifyReady();
        if (watchdog is { } due && notifier.IsEnabled)
        {
            _timer = new PeriodicTimer(due / PingsPerInterval, time);
            _watchdog = RunWatchdogAsync(_timer, polls);
        }
    }

    /// <summary>Runs the reload, and notifies systemd before and after it.</summary>
    public async Task<bool> ReloadAsync(Func<Task<bool>> reload)
    {
        var now = time.GetTimestamp() * (1_000_000.0 / time.TimestampFrequency);
        Notify($"RELOADING=1\nMONOTONIC_USEC={now:0}");
        var isLoaded = false;
        try
        {
            return isLoaded = await reload();
        }
        finally
        {
            NotifyReady(isLoaded ? "" : "; the last reload failed, see the log");
        }
    }

    public void Stopping() => Notify("STOPPING=1");

    public async ValueTask DisposeAsync()
    {
        _timer?.Dispose(); // ends the watchdog loop
        await _watchdog;
    }

    private async Task RunWatchdogAsync(PeriodicTimer timer, PollWatchdog polls)
    {
        do
        {
            if (polls.CheckProgress())
            {
                Notify("WATCHDOG=1");
            }
        } while (await timer.WaitForNextTickAsync());
    }

    private void NotifyReady(string remark = "") => Notify($"READY=1\nSTATUS={status()}{remark}");

    private void Notify(string state)
    {
        if (!notifier.IsEnabled)
        {
            return;
        }
        try
        {
            notifier.Notify(new ServiceState(state));
        }
        catch (SocketException e)
        {
            if (Interlocked.Exchange(ref _failed, 1) == 0)
            {
                onFailure(e.Message);
            }
        }
    }
}
