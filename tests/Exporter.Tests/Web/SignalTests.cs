using System.Diagnostics;
using System.Runtime.InteropServices;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Web;
using ClustermgrExporter.Web.Authentication;
using Microsoft.Extensions.DependencyInjection;
using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Web;

/// <summary>The running command handles signals; the web server must not react to them. Runs alone, because the
/// signal also reaches the hosts of other tests in this process.</summary>
[Collection(nameof(SignalTests))]
[CollectionDefinition(nameof(SignalTests), DisableParallelization = true)]
public sealed class SignalTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task WebServerIgnoresSigtermDuringStartup()
    {
        var options = new ServerOptions([ListenAddress.Parse("127.0.0.1:0", _ => []).Result!], "/metrics");
        using var signalling = new SignallingSink();
        await using var log = new LoggerConfiguration().MinimumLevel.Debug().WriteTo.Sink(signalling).CreateLogger();
        var exporter = new TestExporter(TimeProvider.System) { Log = log };
        var site = new WebEndpoints(options, exporter.Registry, exporter.Metrics, TimeProvider.System, () =>
            Task.FromResult(false)
        );

        await using var server = await ExporterServer.StartAsync(
            options,
            services => services.AddSingleton(site).AddSingleton(exporter.Telemetry),
            new AuthenticationGate(WebConfig.None, healthWithoutAuth: false),
            DescriptorBudget.MaxScrapes,
            log
        );

        Assert.True(signalling.WasDelivered, "no signal came while the server started, so nothing was tested");
        using var http = new HttpClient();
        Assert.Equal(
            "clustermgr-exporter is healthy.\n",
            await http.GetStringAsync(new Uri(server.Url, "/-/healthy"), Ct)
        );
    }

    /// <summary>Sends SIGTERM to this process when the host logs that it is starting, before it listens. Blocks until
    /// all signal handlers have run.</summary>
    private sealed class SignallingSink : ILogEventSink, IDisposable
    {
        private readonly ManualResetEventSlim _first = new(),
            _last = new();
        private readonly PosixSignalRegistration _before;
        private PosixSignalRegistration? _after;

        public SignallingSink() => _before = RegisterHandler(_first);

        public bool WasDelivered { get; private set; }

        public void Emit(LogEvent logEvent)
        {
            var source = (logEvent.Properties.GetValueOrDefault("SourceContext") as ScalarValue)?.Value as string;
            if (_after is not null || source != "Microsoft.AspNetCore.Hosting.Diagnostics")
            {
                return;
            }
            // Handlers run in registration order or in reverse. Once the first and the last have run, so have all
            // handlers between them.
            _after = RegisterHandler(_last);
            using var kill = Process.Start("/bin/sh", ["-c", $"kill -TERM {Environment.ProcessId}"]);
            WasDelivered = _first.Wait(TimeSpan.FromSeconds(60), Ct) && _last.Wait(TimeSpan.FromSeconds(60), Ct);
        }

        public void Dispose()
        {
            _before.Dispose();
            _after?.Dispose();
            _first.Dispose();
            _last.Dispose();
        }

        private static PosixSignalRegistration RegisterHandler(ManualResetEventSlim received) =>
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
            {
                signal.Cancel = true; // otherwise the signal would terminate the test process
                received.Set();
            });
    }
}
