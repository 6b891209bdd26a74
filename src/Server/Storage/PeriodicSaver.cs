using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Storage;

/// <summary>Restores a file at startup, saves it at an interval, and once more at shutdown.</summary>
internal abstract class PeriodicSaver(TimeSpan interval, TimeProvider time) : IHostedLifecycleService
{
    /// <summary>A hung disk must not block the shutdown, for which the systemd unit allows 10 s.</summary>
    private static readonly TimeSpan FinalWriteTimeout = TimeSpan.FromSeconds(7);

    private ITimer? _timer;
    private Task? _finalWrite;

    protected TimeProvider Time => time;

    public void Start() =>
        _timer = Restore() ? time.CreateTimer(_ => Save(isFinal: false), null, interval, interval) : null;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        Start();
        return Task.CompletedTask;
    }

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>All files are saved at once, before the web server waits for running scrapes.</summary>
    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        _ = StopAsync(cancellationToken);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) =>
        _finalWrite ??= _timer is null
            ? Task.CompletedTask
            : Task.WhenAny(SaveAtEndAsync(_timer), Task.Delay(FinalWriteTimeout, CancellationToken.None));

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <returns>False if the file must not be written.</returns>
    protected abstract bool Restore();

    protected abstract void Save(bool isFinal);

    private async Task SaveAtEndAsync(ITimer timer)
    {
        await Task.Yield();
        await timer.DisposeAsync();
        Save(isFinal: true);
    }
}
