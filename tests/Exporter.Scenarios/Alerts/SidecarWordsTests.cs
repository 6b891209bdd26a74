namespace ClustermgrExporter.Tests.Alerts;

public sealed class SidecarWordsTests
{
    /// <summary>A sidecar cannot tell whether the two other hosts are off, or its own is partitioned.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void ThePageAboutClientsNamesBothPossibilities()
    {
        var pages = ImmutableArray<Clustermgr.Analysis.Paging.Page>.Empty;

        IncidentRun.Play(
            IncidentTable.Create(["cut-off", "20:00", "", "2:00 vanish 2 3", "beside"]),
            ExporterPlacement.Sidecars,
            watch: (_, analysis) => pages = analysis.Paging.Open
        );

        Assert.Equal(
            "No client can write, or the host of 10.0.0.1:9998 is cut off",
            pages.Single(page => page.Key.Kind == PageKind.AllClientsFail).Title
        );
    }
}
