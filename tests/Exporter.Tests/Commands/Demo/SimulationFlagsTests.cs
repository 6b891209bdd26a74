using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands.Demo;

public sealed class SimulationFlagsTests
{
    /// <summary>The variable may be set machine-wide for the demo command.</summary>
    [Fact]
    public void SimulateRunsOneClusterAndIgnoresTheClustersVariable()
    {
        var flags = new SimulationFlags(severalClusters: false);
        var command = new RootCommand();
        Array.ForEach([.. flags.All], command.Add);
        var environment = new Dictionary<string, string> { ["CLUSTERMGR_EXPORTER_CLUSTERS"] = "3" };
        var values = new FlagValues(command.Parse([]), environment, "node-7");

        Assert.Single(flags.Read(values));
        Assert.Empty(values.Errors);
    }
}
