using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Storage;

/// <summary>Restores a file at startup, saves it at an interval, and once more at shutdown.</summary>
internal abstract class PeriodicSaver(TimeSpan interval, TimeProvider time) : IHostedService
{
    /// <summary>A hung disk must not block the shutdown.</summary>
    private static readonly TimeSpan FinalWriteTimeout = TimeSpan.FromSeconds(2);

    private ITimer? _timer;

    protected TimeProvider Time => time;

    public void Start() =>
        _timer = Restore() ? time.CreateTimer(_ => Save(isFinal: false), null, interval, interval) : null;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        Start();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) =>
        _timer is null
            ? Task.CompletedTask
            : Task.WhenAny(SaveAtEndAsync(_timer), Task.Delay(FinalWriteTimeout, CancellationToken.None));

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
