using ClustermgrExporter.Configuration;
using ClustermgrExporter.Logging;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Demo;

internal static class SimulateCommand
{
    public static Command Create()
    {
        var simulation = new SimulationFlags(severalClusters: false);
        var address = Flag.Text(
            "--listen=ADDRESS",
            "Address of the first member; the others use the following ports (default: 127.0.0.1:9998). "
                + "Example: --listen=127.0.0.1:9998"
        );
        return new CliCommand(
            "simulate",
            "Run a simulated cluster, with its members on consecutive ports.",
            [address, .. simulation.All],
            (values, session) =>
            {
                var scenarios = simulation.Read(values);
                if (scenarios.Count > 1)
                {
                    values.Errors.Add("--scenario is given twice; simulate runs one cluster, demo runs several");
                }
                var given = values.Text(address) ?? new FlagValue("127.0.0.1:9998", address.Name, true);
                var listen = values.Read(given, text => ListenAddress.Parse(text, Dns.GetHostAddresses));
                if (listen?.SocketPath is not null)
                {
                    values.Errors.Add(
                        $"{given.Origin}: members have an address and a port each, as --listen=127.0.0.1:9998"
                    );
                }
                else if (
                    listen is { Port: > 0 }
                    && listen.Port + scenarios[0].Options.Members - 1 is var last and > 65535
                )
                {
                    values.Errors.Add(
                        $"{given.Origin}: {scenarios[0].Options.Members} members need ports {listen.Port} to {last}; "
                            + $"choose a port up to {65536 - scenarios[0].Options.Members}"
                    );
                }
                return async ct =>
                {
                    await using var log = LoggingSetup.Create(LogEventLevel.Information, LogFormat.Logfmt);
                    await using var simulated = Simulation.TryStart(
                        scenarios,
                        listen!.Any ? IPAddress.Any : listen.EndPoints[0].Address,
                        listen.Port,
                        log,
                        reason =>
                            session.WriteError(
                                $"cannot listen at {given.Text} and the ports after it: {reason}; choose others with "
                                    + "--listen=127.0.0.1:PORT"
                            )
                    );
                    if (simulated is null)
                    {
                        return ExitCodes.Failed;
                    }
                    await simulated.RunInteractiveAsync(DemoGuide.Format(simulated.Running[0]), log, ct);
                    return ExitCodes.Done;
                };
            }
        );
    }
}
