using ClustermgrSimulator;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Demo;

/// <param name="Members">The member URLs, ordered by node id.</param>
internal sealed record RunningCluster(string Name, Scenario Scenario, SimulatedCluster Cluster, Uri[] Members)
{
    public string Flags =>
        string.Join(' ', Members.Select(url => $"--clustermgr.url={url.GetLeftPart(UriPartial.Authority)}"));
}
