using ClustermgrExporter.Polling.History;
using ClustermgrExporter.Tests.Alerts;

namespace ClustermgrExporter.Tests.Polling;

/// <summary>"Last incident: …" on the page of a healthy cluster.</summary>
public sealed class IncidentMemoryTests
{
    [Theory]
    [InlineData("a-follower-hangs", "No client can write: 10.0.0.3:9998 hangs")]
    [InlineData("scenario-quorum-lost", "Writes at risk: quorum lost, 2 of 3 members are down")]
    [InlineData("one-of-five-killed", null)] // it hurt nobody
    public void TheLastIncidentIsCalledByItsCause(string incident, string? title)
    {
        var memory = new IncidentMemory();
        ClusterSnapshot? last = null;
        IncidentRun.Play(
            Incidents.Named(incident),
            watch: (_, analysis) =>
            {
                memory.Add(analysis);
                last = analysis.Snapshot;
            }
        );

        Assert.Equal(title, memory.Get(last!)?.Title);
    }
}
