using Clustermgr.Configuration;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Logging;

namespace ClustermgrExporter.Commands.Demo;

internal static class DemoCommand
{
    public static Command Create()
    {
        var serve = new ServeFlags(isDemo: true);
        var simulation = new SimulationFlags(severalClusters: true);
        return new CliCommand(
            "demo",
            "Run the exporter on simulated clusters that you can break.",
            [.. serve.All, .. simulation.All],
            (values, session) =>
            {
                var options = serve.Read(values);
                var scenarios = simulation.Read(values);
                var warnings = values.Errors.Count > 0 ? [] : FlagValues.Take(values.Warnings);
                return async ct =>
                {
                    await using var log = LoggingSetup.Create(options.LogLevel, options.LogFormat);
                    await using var simulated = Simulation.TryStart(
                        scenarios,
                        IPAddress.Loopback,
                        firstPort: 0,
                        log,
                        reason =>
                            log.Error(
                                "the simulated members cannot bind their ports: {Reason:l}; ask for fewer with --clusters and "
                                    + "--members, or raise ulimit -n",
                                reason
                            )
                    );
                    if (simulated is null)
                    {
                        return ExitCodes.Failed;
                    }
                    simulated.StartBackgroundWork();
                    var config = new ExporterConfig
                    {
                        Clusters = simulated.Clusters,
                        VolumeScanInterval = TimeSpan.FromMinutes(1), // scanning 100 simulated volumes is cheap
                    };
                    ServeCommand.LogStarting(log, "demo", config, warnings);
                    await using var running = await ServeCommand.StartAsync(config, options, log);
                    if (running is null)
                    {
                        return ExitCodes.Failed;
                    }
                    var guide = DemoGuide.Format(simulated.Running, running.Url, options.Server);
                    await simulated.RunInteractiveAsync(guide, log, ct);
                    log.Information("stopping");
                    return ExitCodes.Done;
                };
            }
        );
    }
}
