namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>A site's own alerts on the series of sidecars must not resolve and fire again.</summary>
public sealed class ShortOutageTests
{
    public static TheoryData<int> Starts => [.. Enumerable.Sequence(150, 205, 5).SampleEvery(12)];

    [Theory, MemberData(nameof(Starts))]
    public void ASidecarKeepsItsSwitchesAndDisksWhileMostHostsAreUnreachableForAMinute(int start)
    {
        var incident = IncidentTable.Create([
            "outage",
            $"{start + 150}",
            "",
            $"10 disk 5 broken; {start} vanish 2 3; {start + 60} start 2 3",
            "beside step=5",
        ]);
        List<string> gaps = [];

        IncidentRun.Play(incident.WithDefaultIntervals(), ExporterPlacement.Sidecars, watch: AddGaps);

        Assert.Empty(gaps);

        void AddGaps(TimeSpan at, ClusterAnalysis analysis)
        {
            var exposed = analysis.ForMetrics.Snapshot;
            if (at.TotalSeconds >= start && (exposed.Disks.Disks.IsEmpty || exposed.Switches[0].Reading is null))
            {
                gaps.Add($"{at.TotalSeconds}: {exposed.Disks.Disks.Length} disks, {exposed.Switches[0].State}");
            }
        }
    }
}
