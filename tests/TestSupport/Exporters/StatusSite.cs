using ClustermgrExporter.Hosting;
using ClustermgrExporter.Web;
using ClustermgrExporter.Web.Authentication;
using Microsoft.Extensions.DependencyInjection;
using Serilog.Core;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Serves the status page and the API on a real socket. Polls run only when a test advances the
/// clock.</summary>
internal sealed class StatusSite : IAsyncDisposable
{
    private readonly ExporterServer _server;

    private StatusSite(ExporterServer server, PollingFixture polled)
    {
        _server = server;
        Polled = polled;
        Http = new HttpClient { BaseAddress = server.Url, Timeout = TimeSpan.FromSeconds(60) };
    }

    public PollingFixture Polled { get; }

    /// <summary>A client that does not decompress responses.</summary>
    public HttpClient Http { get; }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Starts a site whose clusters each have the scripted members a, b and c, and polls them for 20
    /// s.</summary>
    public static Task<StatusSite> StartAsync(params string[] clusters) =>
        StartAsync(
            new PollingFixture
            {
                Config = new ExporterConfig
                {
                    Clusters = [.. clusters.Select(name => PollingFixture.Cluster(name, "abc"))],
                },
            }
        );

    /// <summary>Starts a site for a simulated cluster, and polls the cluster for a while.</summary>
    public static Task<StatusSite> StartAsync(
        Func<TimeProvider, SimulatedCluster> simulate,
        string name = "prod-z0",
        params int[] only
    ) => StartAsync(simulate, 20, name, only);

    /// <inheritdoc cref="StartAsync(Func{TimeProvider, SimulatedCluster}, string, int[])"/>
    public static Task<StatusSite> StartAsync(
        Func<TimeProvider, SimulatedCluster> simulate,
        double seconds,
        string name = "prod-z0",
        params int[] only
    )
    {
        var clock = new ManualClock();
        var simulated = simulate(clock);
        return StartAsync(
            new PollingFixture(transport: _ => new SimulatorHandler([simulated], clock), clock: clock)
            {
                Config = new ExporterConfig
                {
                    Clusters = [StatusCliFixture.Config(simulated, name, only)],
                    VolumeScanInterval = TimeSpan.FromMinutes(1),
                },
            },
            seconds
        );
    }

    public static async Task<StatusSite> StartAsync(
        PollingFixture polled,
        double seconds = 20,
        Logger? log = null,
        AuthenticationGate? access = null,
        ServerOptions? options = null,
        Func<Task<bool>>? reload = null,
        AlertingView? alerting = null
    )
    {
        polled.Start().Run(seconds);
        polled.Registry.Evaluate();
        return new(await ServeAsync(polled.Registry, polled.Clock, log, access, options, reload, alerting), polled);
    }

    public static Task<ExporterServer> ServeAsync(
        ClusterRegistry registry,
        TimeProvider clock,
        Logger? log = null,
        AuthenticationGate? access = null,
        ServerOptions? options = null,
        Func<Task<bool>>? reload = null,
        AlertingView? alerting = null
    )
    {
        var telemetry = new ExporterTelemetry(() => new ConfigState(true, Samples.Now, 1), () => Samples.Process);
        if (alerting is not null)
        {
            telemetry.Alerting.Current = alerting;
        }
        options ??= new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/prom/metrics");
        var site = new WebEndpoints(
            options,
            registry,
            new ExporterMetrics(telemetry, clock),
            clock,
            reload ?? (() => Task.FromResult(false))
        );
        return ExporterServer.StartAsync(
            options,
            services => services.AddSingleton(site).AddSingleton(telemetry),
            access ?? new AuthenticationGate(WebConfig.None, healthWithoutAuth: false),
            options.MaxConnections ?? DescriptorBudget.MaxScrapes,
            log ?? Logger.None
        );
    }

    public Task<HttpResponseMessage> GetAsync(string path, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Get, path, headers);

    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }
        return await Http.SendAsync(request, Ct);
    }

    public async Task<string> TextAsync(string path, HttpStatusCode status = HttpStatusCode.OK)
    {
        using var response = await GetAsync(path);
        Assert.Equal(status, response.StatusCode);
        return await response.Content.ReadAsStringAsync(Ct);
    }

    public async Task<JsonElement> JsonAsync(string path, HttpStatusCode status = HttpStatusCode.OK)
    {
        using var document = JsonDocument.Parse(await TextAsync(path, status));
        return document.RootElement.Clone();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _server.DisposeAsync();
    }
}
