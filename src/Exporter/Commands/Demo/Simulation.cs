using Clustermgr.Configuration;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Terminal;
using ClustermgrSimulator;
using ClustermgrSimulator.Network;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Demo;

/// <summary>Runs simulated clusters on local ports, and takes commands for them from the console.</summary>
internal sealed class Simulation(List<RunningCluster> clusters, SimulatorServer server) : IAsyncDisposable
{
    public IReadOnlyList<RunningCluster> Running => clusters;

    /// <param name="firstPort">The first of consecutive member ports; 0 to use any free ports.</param>
    /// <param name="onStep">Called with the cluster's name for each scenario step as it happens.</param>
    /// <param name="name">The cluster's name, or the name prefix if there are several clusters.</param>
    /// <exception cref="System.Net.Sockets.SocketException">A port is in use.</exception>
    public static Simulation Start(
        IReadOnlyList<(Scenario Scenario, SimulatorOptions Options)> scenarios,
        IPAddress address,
        int firstPort,
        Action<string, ScenarioStep> onStep,
        string name = "demo"
    )
    {
        var simulated = scenarios.Select(entry => new SimulatedCluster(entry.Options, TimeProvider.System)).ToList();
        var server = SimulatorServer.Start(simulated, address, TimeProvider.System, firstPort);
        List<RunningCluster> clusters = [];
        foreach (var ((scenario, options), cluster) in scenarios.Zip(simulated))
        {
            var clusterName = scenarios.Count == 1 ? name : $"{name}-{options.ClusterId}";
            // Clients cannot connect to 0.0.0.0, so that address is replaced with 127.0.0.1.
            var members = server
                .GetUrls(cluster)
                .OrderBy(url => url.Key)
                .Select(url => url.Value.Host == "0.0.0.0" ? new Uri($"http://127.0.0.1:{url.Value.Port}") : url.Value);
            clusters.Add(new(clusterName, scenario, cluster, [.. members]));
            scenario.Play(cluster, step => onStep(clusterName, step));
        }
        return new Simulation(clusters, server);
    }

    /// <summary>Starts the simulation and logs each scenario step. Returns null if a port cannot be bound.</summary>
    public static Simulation? TryStart(
        IReadOnlyList<(Scenario Scenario, SimulatorOptions Options)> scenarios,
        IPAddress address,
        int firstPort,
        ILogger log,
        Action<string> onFailure
    )
    {
        try
        {
            return Start(scenarios, address, firstPort, (cluster, step) =>
                log.ForContext("cluster", cluster).Information("{Told:l}", $"simulated: {step.Description}")
            );
        }
        catch (SocketException e)
        {
            onFailure(e.Message);
            return null;
        }
    }

    public void StartBackgroundWork() => clusters.ForEach(entry => SimulatorCommands.Execute(entry.Cluster, "busy on"));

    public void Restore() => clusters.ForEach(entry => SimulatorCommands.Restore(entry.Cluster));

    public ImmutableArray<ClusterConfig> Clusters =>
        [
            .. clusters.Select(entry => new ClusterConfig
            {
                Name = entry.Name,
                // This label stops the alert rules from paging when the demo exits and its clusters disappear.
                Labels = ImmutableSortedDictionary<string, string>.Empty.Add("simulated", "true"),
                Members = [.. entry.Members.Select(url => new MemberConfig($"{url.Host}:{url.Port}", url))],
                CommandFlags = entry.Flags,
                Canary = entry.Cluster.GetAccessServices() is [var access, ..]
                    ? new() { Access = [new(access)] }
                    : null,
            }),
        ];

    /// <summary>Prints the guide, then executes simulator commands from stdin until shutdown. With several clusters,
    /// each line starts with a cluster name.</summary>
    public async Task RunInteractiveAsync(string guide, ILogger log, CancellationToken ct)
    {
        ProgramConsole.Write(guide, log);
        _ = ReadCommandsAsync();
        await ServeCommand.WaitForShutdownAsync(ct);

        async Task ReadCommandsAsync()
        {
            using var input = ProgramConsole.OpenIn();
            while (await input.ReadLineAsync(ct) is { } line)
            {
                if (Execute(line.Trim()) is { Length: > 0 } output)
                {
                    ProgramConsole.Write($"{output}\n", log);
                }
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        clusters.ForEach(entry => entry.Cluster.Dispose());
    }

    public string Execute(string line)
    {
        var (name, rest) = line.Split(' ', 2) is [var first, var second] ? (first, second) : (line, "");
        if (clusters is [var only])
        {
            return SimulatorCommands.Execute(only.Cluster, name == only.Name ? rest : line);
        }
        if (name is "" or "help" or "?")
        {
            return name.Length == 0
                ? ""
                : $"begin with a cluster's name, as {clusters[0].Name}\n{SimulatorCommands.Help}";
        }
        return clusters.Find(entry => entry.Name == name) is { } named ? SimulatorCommands.Execute(named.Cluster, rest)
            : SimulatorCommands.Knows(name)
                ? $"there are {clusters.Count} clusters: name one, as in {clusters[0].Name} {line}"
            : $"there is no cluster {name}; begin with one of "
                + $"{string.Join(", ", clusters.Take(5).Select(entry => entry.Name))}";
    }
}
