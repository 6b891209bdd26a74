using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Tests.Storage;

public sealed class PeriodicSaverTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>The host stops the web server first, which can take until the process is killed.</summary>
    [Fact]
    public async Task StateIsSavedWhileAnotherServiceIsStillStopping()
    {
        var saver = new Saver();
        var webServer = new SlowToStop();
        using var host = new HostBuilder()
            .ConfigureServices(services => services.AddHostedService(_ => saver).AddHostedService(_ => webServer))
            .Build();
        await host.StartAsync(Ct);

        var stopping = host.StopAsync(Ct);

        await Wait.UntilAsync(() => saver.FinalSaves > 0);
        webServer.Stopped.SetResult();
        await stopping;
        Assert.Equal(1, saver.FinalSaves);
    }

    private sealed class Saver() : PeriodicSaver(TimeSpan.FromMinutes(1), new FakeTimeProvider())
    {
        public int FinalSaves { get; private set; }

        protected override bool Restore() => true;

        protected override void Save(bool isFinal) => FinalSaves += isFinal ? 1 : 0;
    }

    private sealed class SlowToStop : IHostedService
    {
        public TaskCompletionSource Stopped { get; } = new();

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Stopped.Task;
    }
}
