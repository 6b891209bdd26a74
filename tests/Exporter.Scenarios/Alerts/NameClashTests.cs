namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Two clusters under one name. VariantTests shows that replicas and sidecars raise no such alert.</summary>
public sealed class NameClashTests
{
    [Theory]
    [InlineData("")]
    [InlineData("beside", Traits = [Tier.Name, Tier.Sweeps])]
    public void ClustersThatDifferOnlyInTheirAddressesClashEvenAfterOneHasLostItsQuorum(string settings)
    {
        var other = PageRulesTests
            .Play(16, "", settings)
            .Renamed(series => series.Replace("10.0.0.", "10.9.0.").Replace("prod-exporter", "other-exporter"));

        var input = PageRulesTests.Play(16, "8:00 kill 2 3", settings).Beside(other);

        var clash = Assert.Single(input.Evaluate(Matrix.Rules).Pages, alert => alert.Alert == "NameClash");
        Assert.Equal(16, clash.To.Minutes);
        Assert.InRange(clash.From.TotalMinutes, 5, 6);
    }

    [Theory]
    [InlineData("twice")]
    [InlineData("beside", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("both", Traits = [Tier.Name, Tier.Sweeps])]
    public void AReplacedMemberAndALostExporterAreNoClash(string settings)
    {
        const string Steps = "1:00 kill 1; 2:00 remove 1; 2:10 voter 4; 2:10 start 4; 4:00 exporter 1 leave";

        var timeline = PageRulesTests.Play(14, Steps, settings).Evaluate(Matrix.Rules);

        Assert.DoesNotContain("NameClash", timeline.Alerts);
    }
}
