namespace ClustermgrExporter.Tests.Polling;

/// <summary>Each of 15 hosts has four disks of 7 TiB, which take 5 ms.</summary>
public sealed class SlowDiskTests : SimulatedPolling
{
    private IEnumerable<ulong> Slow => Analysis.Storage.Health.Get(DiskHealth.Slow).Select(disk => disk.Id);

    [Theory, InlineData(16, 120, false), InlineData(16, 600, true), InlineData(7, 120, true)]
    public void ADiskWithoutPeersOfItsSizeIsSlowOnlyFrom500Milliseconds(int size, int milliseconds, bool isSlow)
    {
        StartWith([5, 25, 45], size, milliseconds);

        Assert.Equal(isSlow ? [5, 25, 45] : [], Slow);
    }

    [Theory, InlineData(900, 20), InlineData(300, 0)]
    public void ManySlowDisksAreOneIncidentThatDropsNone(int milliseconds, int slow)
    {
        StartWith([.. Enumerable.Range(1, 20).Select(index => (uint)(3 * index))], 7, milliseconds);

        Assert.Equal((slow, 60L - slow), (Slow.Count(), Analysis.Storage.Health.Count(DiskHealth.Ok)));
        Assert.Equal(
            slow == 0 ? [] : [RemediationAction.CheckController],
            Analysis.Incidents.SelectMany(incident => incident.Remediation, (_, step) => step.Action)
        );
        Assert.Equal(slow, Analysis.Diagnosis.FindHolding(ConditionKind.DiskSlow).Count());
    }

    [Fact]
    public void TwoSlowHostsAreNamed()
    {
        StartWith([1, 2, 3, 4, 5, 6, 7, 8], 7, 300);

        Assert.EndsWith(
            "all disks of 10.1.0.1:8889 are slow, and 1 more",
            Assert.Single(Analysis.Incidents).Title,
            StringComparison.Ordinal
        );
    }

    private void StartWith(uint[] disks, int size, int milliseconds)
    {
        Start(new() { DisksPerBlobnode = 4 }, prepare: cluster =>
        {
            foreach (var disk in cluster.DiskIds)
            {
                cluster.SetDiskModel(disk, disks.Contains(disk) ? size : 7, disks.Contains(disk) ? milliseconds : 5);
            }
        });
        Polled.Run(150);
    }
}
