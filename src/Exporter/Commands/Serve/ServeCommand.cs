using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Hosting;
using ClustermgrExporter.Logging;
using Microsoft.Extensions.Hosting.Systemd;
using Serilog.Core;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>The command serve, which starts the exporter and runs it until shutdown.</summary>
internal static class ServeCommand
{
    private const int ShortRevision = 12;

    /// <summary>Adds the flags and action of serve to a command. Used for both "serve" and the root command.</summary>
    public static void Define(Command command, HangupSignals? hangups)
    {
        var flags = new ServeFlags();
        CliCommand.Define(
            command,
            flags.All,
            (values, session) =>
            {
                var options = flags.Read(values);
                if (options.CheckOnly)
                {
                    return _ => Task.FromResult(ConfigCheck.Run(options, session));
                }
                var warnings = values.Errors.Count > 0 ? [] : FlagValues.Take(values.Warnings);
                return ct => RunAsync(options, warnings, session, hangups, ct);
            },
            reloads: true
        );
    }

    private static async Task<int> RunAsync(
        ServeOptions options,
        ImmutableArray<string> warnings,
        AdminSession session,
        HangupSignals? hangups,
        CancellationToken ct
    )
    {
        var web = options.Server.WebConfigFile is { } webFile
            ? WebConfigReader.Load(webFile, TimeProvider.System)
            : null;
        var source = options.Source! with { Exporter = options.Server.GetLocalUrl(web?.Config?.Tls is not null) };
        var loaded = source.Load(session.Environment);
        if (loaded.Config is not { } config)
        {
            session.Fail([.. loaded.Errors, $"{source.Name} is not valid; nothing was started"]);
            return source.File is not null ? ExitCodes.Failed : ExitCodes.Usage;
        }
        if (web is { Config: null })
        {
            session.Fail([.. web.Errors, $"{options.Server.WebConfigFile} is not valid; nothing was started"]);
            return ExitCodes.Failed;
        }
        CompressionBuffers.Return();
        await using var log = LoggingSetup.Create(options.LogLevel, options.LogFormat);
        LogStarting(log, source.Name, config, [.. warnings, .. loaded.Warnings, .. web?.Warnings ?? []]);
        await using var running = await StartAsync(config, options, log, loaded.Reload, web?.Config, loaded.Alerting);
        if (running is null)
        {
            return ExitCodes.Failed;
        }
        await using var notices = new SystemdNotifications(
            new SystemdNotifier(),
            () => $"serving {Pluralizer.Count(running.Registry.Clusters.Count(), "cluster")}",
            why => log.Warning("NOTIFY_SOCKET is set, and systemd is unreachable: {Why:l}", why),
            TimeProvider.System
        );
        running.Reload = () => notices.ReloadAsync(() => running.ReloadAsync(() => source.Load(session.Environment)));
        hangups?.OnHangup(() => _ = running.Reload());
        log.ForContext("clusters", config.Clusters.Length)
            .Information(
                $"serving {Pluralizer.Count(config.Clusters.Length, "cluster")} at {{Url:l}}",
                string.Join(" and ", running.Addresses.Select(address => $"{address}{options.Server.MetricsPath}"))
            );
        notices.Ready(
            SystemdNotifications.Watchdog(session.Environment, Environment.ProcessId),
            new PollWatchdog(running.Registry, TimeProvider.System)
        );
        await WaitForShutdownAsync(ct);
        log.Information("stopping");
        notices.Stopping();
        return ExitCodes.Done;
    }

    public static void LogStarting(ILogger log, string source, ExporterConfig config, IEnumerable<string> warnings)
    {
        var (version, revision) = BuildVersion.Current;
        log.ForContext("version", version)
            .ForContext("revision", revision.Length > ShortRevision ? revision[..ShortRevision] : revision)
            .ForContext("config", source)
            .ForContext("clusters", config.Clusters.Length)
            .ForContext("members", config.Clusters.Sum(cluster => cluster.Members.Length))
            .Information("starting");
        foreach (var warning in warnings)
        {
            log.Warning("{Warning:l}", warning);
        }
    }

    /// <summary>Starts the exporter. Logs an error and returns null if the web configuration is invalid or an address
    /// cannot be bound.</summary>
    public static async Task<RunningExporter?> StartAsync(
        ExporterConfig config,
        ServeOptions options,
        Logger log,
        Func<ConfigResult>? reload = null,
        WebConfig? web = null,
        AlertingConfig? alerting = null
    )
    {
        if (web is null && options.Server.WebConfigFile is { } file)
        {
            var read = WebConfigReader.Load(file, TimeProvider.System);
            foreach (var error in read.Errors)
            {
                log.Error("{Error:l}", error);
            }
            if ((web = read.Config) is null)
            {
                return null;
            }
        }
        try
        {
            return await RunningExporter.StartAsync(
                config,
                options.Server,
                log,
                TimeProvider.System,
                DescriptorBudget.RaiseLimit(),
                reload,
                web,
                alerting
            );
        }
        catch (Exception e) when (BindFailure.Describe(e, options.Server.Listen) is { } why)
        {
            log.Error("{Error:l}", why);
            return null;
        }
    }

    public static async Task WaitForShutdownAsync(CancellationToken ct) =>
        await Task.Delay(Timeout.Infinite, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
