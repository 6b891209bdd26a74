namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Two replicas without storage, and a repair whose page has resolved.</summary>
public sealed class ReplacedPodTests
{
    [Theory]
    [InlineData(1, "", "disk 5")]
    [InlineData(2, "", "disk 5, disk 5", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(1, "; 25:10 disk 9 broken", "disk 5, disk 9", Traits = [Tier.Name, Tier.Sweeps])]
    public void ASurvivingReplicaKeepsAHandledDiskFromPagingAgain(int replaced, string more, string paged)
    {
        var incident = IncidentTable.Create(["pods", "29:00", "", "2:00 io 5 failing" + more, "jobs=90 twice"]);

        var series = IncidentRun.Play(
            incident with
            {
                Script = run =>
                {
                    incident.Script(run);
                    run.At("25:00", () => run.Watchers[..replaced].ForEach(pod => pod.Restart()));
                },
            },
            ExporterPlacement.Twice
        );

        Assert.Equal(
            paged,
            string.Join(", ", series.Evaluate(Matrix.Rules).Pages.Select(page => page.Labels.Split('"')[^2]))
        );
    }
}
