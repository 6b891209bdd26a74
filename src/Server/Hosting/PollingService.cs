using ClustermgrExporter.Web;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.Hosting;

namespace ClustermgrExporter.Hosting;

/// <summary>Applies the first configuration, and keeps the pollers until all state has been saved.</summary>
internal sealed class PollingService(ExporterSetup setup, ExporterParts parts, IServer? server = null)
    : IHostedLifecycleService
{
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        LookupThreads.Reserve();
        return Task.CompletedTask;
    }

    public Task StartAsync(CancellationToken cancellationToken) => parts.Config.StartAsync(setup.ReadFiles);

    /// <summary>Alerting starts after the web server, because alerts link to its URL.</summary>
    public Task StartedAsync(CancellationToken cancellationToken)
    {
        var url = setup.Options.ExternalUrl;
        if (!setup.Options.Listen.IsEmpty)
        {
            var served = ExporterServer.GetUrl(server!);
            parts.Config.Peers.OwnUrl = new(served, $"{setup.Options.RoutePrefix}/");
            url = setup.Options.GetBaseUrl(served);
        }
        parts.Rules.BaseUrl = url ?? parts.Rules.BaseUrl;
        parts.Telemetry.Url = url?.AbsoluteUri.TrimEnd('/');
        return parts.Config.StartAlertingAsync(setup.Alerting, parts.Rules.Prepare);
    }

    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        parts.Config.StopWatching();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => parts.Config.DisposeAsync().AsTask();

    public Task StoppedAsync(CancellationToken cancellationToken) => parts.Registry.StopAsync();
}
