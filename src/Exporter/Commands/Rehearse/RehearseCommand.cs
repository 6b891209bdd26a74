using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Commands.Demo;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Terminal;
using ClustermgrSimulator.Scenarios;
using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>The command rehearse, which plays a fault on a simulated cluster, so that a site sees its alerts
/// arrive.</summary>
internal static class RehearseCommand
{
    private const string Help = """
        Show the alerts of a simulated incident. No real cluster is contacted.

        With --alertmanager.url it sends the alerts, with the label rehearsal="true", and resolves them at the end. Without
        it, it serves the metrics of the incident for your Prometheus. Either way it first prints which alerts will fire,
        and when each should reach its receiver. With --config.file the alerts are those of your site.

        Exit code: 0 finished or stopped, 1 not started, or an expected alert did not reach Alertmanager,
        2 invalid command line.

        Example: clustermgr-exporter rehearse quorum-lost --cluster=prod-z0 --alertmanager.url=http://127.0.0.1:9093
        """;

    /// <summary>The minimum time span to forecast. It is long enough for every paging alert to fire.</summary>
    private static readonly TimeSpan MinHorizon = TimeSpan.FromMinutes(30);

    private static readonly TimeSpan ExtraDuration = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        var flags = new RehearseFlags();
        var serve = new ServeFlags(isDemo: true, ofSite: true);
        return new CliCommand("rehearse", Help, [.. flags.All, .. serve.All], (values, session) =>
        {
            var options = serve.Read(values);
            var plan = flags.Read(values);
            if (plan is { Alertmanager: not null })
            {
                values.Errors.AddRange(
                    serve
                        .GetServingFlags(values)
                        .Select(flag => $"{flag} cannot be combined with --alertmanager.url, which serves nothing")
                );
            }
            var (config, rules) = serve.Source.GetSiteFiles(values);
            var site = RehearsedSite.Load(config, rules, values);
            return async ct =>
            {
                await using var log = plan!.Alertmanager is null
                    ? LoggingSetup.Create(options.LogLevel, options.LogFormat)
                    : LoggingSetup.Create(LogEventLevel.Error, LogFormat.Logfmt);
                return await new RehearsalRun(plan, site!, session, log).RunAsync(options, ct);
            };
        });
    }

    private sealed class RehearsalRun(RehearsalPlan plan, RehearsedSite site, AdminSession session, Logger log)
    {
        private readonly Scenario _scenario = plan.Scenario.WithoutRecovery;

        public async Task<int> RunAsync(ServeOptions options, CancellationToken ct)
        {
            var config = plan.Alertmanager is { } named ? site.FindAlertmanager(named) : null;
            if (config is not null && await FindProblemAsync(config, ct) is { } problem)
            {
                session.Fail(problem);
                return ExitCodes.Failed;
            }
            var simulator = SimulationFlags.CreateOptions(_scenario);
            var horizon = plan.Duration > MinHorizon ? plan.Duration.Value : MinHorizon;
            var predicted = await Forecast.PredictAsync(_scenario, simulator, plan.Cluster, site, horizon);
            var duration = plan.Duration ?? GetDefaultDuration(predicted);
            var expected = predicted.RemoveAll(alert => alert.FiresAt >= duration);

            var played = _scenario with { Steps = [.. _scenario.Steps.Where(step => step.At < duration)] };
            await using var simulated = Simulation.Start(
                [(played, simulator)],
                IPAddress.Loopback,
                firstPort: 0,
                (_, step) => Write($"{Rehearsal.Clock(step.At)}  {step.Description}\n"),
                plan.Cluster
            );
            var later = predicted.Where(alert => alert.FiresAt >= duration);
            Write(RehearsalText.Plan(plan, played, duration, expected, [.. later]));
            return config is null
                ? await ServeAsync(simulated, options, duration, expected, ct)
                : await SendAsync(simulated, config, GetExporterPage(options.Server), duration, expected, ct);
        }

        /// <summary>Returns a duration that covers all pages or, if there are none, all tickets and scenario
        /// steps.</summary>
        private TimeSpan GetDefaultDuration(ImmutableArray<ExpectedAlert> predicted)
        {
            var pages = predicted.Where(alert => site.IsPage(alert.Rule)).Max(alert => (TimeSpan?)alert.FiresAt);
            var others = predicted.Select(alert => alert.FiresAt).Concat(_scenario.Steps.Select(step => step.At));
            return (pages + ExpectedAlert.GroupWait ?? others.DefaultIfEmpty().Max()) + ExtraDuration;
        }

        private async Task<string?> FindProblemAsync(AlertmanagerConfig config, CancellationToken ct)
        {
            using var alertmanager = AlertmanagerClient.Create(
                config,
                CollectorFactory.CreateTlsOptions(config.Tls),
                new NameResolver(),
                TimeProvider.System
            );
            try
            {
                var (answer, real) = await alertmanager.GetRealAlertsAsync(plan.Cluster, ct);
                return !answer.Accepted
                        ? $"nothing was started: {plan.Alertmanager!.Url} cannot be used: {answer.Detail}; see "
                            + "--alertmanager.url"
                    : real.Count == 0 || plan.Force ? null
                    : $"{plan.Cluster} has alerts not from a rehearsal: {string.Join(", ", real)}. Wait until they "
                        + "have ended; --force rehearses anyway";
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return "stopped; nothing was started";
            }
        }

        private async Task<int> SendAsync(
            Simulation simulated,
            AlertmanagerConfig alertmanager,
            Uri page,
            TimeSpan duration,
            ImmutableArray<ExpectedAlert> expected,
            CancellationToken ct
        )
        {
            var registry = new ClusterRegistry(
                new SharedTransports(new NameResolver()).Acquire,
                TimeProvider.System,
                log
            );
            await registry.ApplyAsync(new ExporterConfig { Clusters = simulated.Clusters });
            await using var outbox = new RehearsalOutbox(alertmanager, line => Write($"{line}\n"), TimeProvider.System);
            var rehearsal = CreateRehearsal(registry, outbox, page);
            await rehearsal.RunAsync(_scenario.Name, duration, ct);
            await registry.StopAsync();
            Write(RehearsalText.Summary(rehearsal, expected, sent: true));
            var isComplete = ct.IsCancellationRequested || rehearsal.HasSent(expected);
            return rehearsal.Delivered && isComplete ? ExitCodes.Done : ExitCodes.Failed;
        }

        private async Task<int> ServeAsync(
            Simulation simulated,
            ServeOptions options,
            TimeSpan duration,
            ImmutableArray<ExpectedAlert> expected,
            CancellationToken ct
        )
        {
            await using var running = await ServeCommand.StartAsync(
                new ExporterConfig { Clusters = simulated.Clusters },
                options,
                log
            );
            if (running is null)
            {
                return ExitCodes.Failed;
            }
            Write($"metrics      {new Uri(running.Url, options.Server.MetricsPath)}\n\n");
            var rehearsal = CreateRehearsal(running.Registry, null, null);
            await rehearsal.RunAsync(_scenario.Name, duration, ct);
            Write(RehearsalText.Summary(rehearsal, expected, sent: false));
            if (ct.IsCancellationRequested)
            {
                return ExitCodes.Done;
            }
            simulated.Restore();
            Write("All is restored; serving until Ctrl-C so that the alerts resolve.\n");
            await ServeCommand.WaitForShutdownAsync(ct);
            return ExitCodes.Done;
        }

        private Rehearsal CreateRehearsal(ClusterRegistry registry, RehearsalOutbox? outbox, Uri? page) =>
            new(
                () => registry.Clusters.Single().Publication.Analysis,
                new RehearsedRules(site, page),
                outbox,
                line => Write($"{line}\n"),
                TimeProvider.System
            );

        /// <summary>Returns the base URL for links in alerts. It points to the regular exporter, because a rehearsal
        /// that sends alerts serves no web pages.</summary>
        private Uri GetExporterPage(ServerOptions server) =>
            site.Exporter ?? server.GetBaseUrl(new UriBuilder("http", "localhost", server.Listen[0].Port).Uri);

        private void Write(string text) => ProgramConsole.Write(text, log);
    }
}
