namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Prometheus still scrapes a sidecar that reaches no other member. Tickets take no vote.</summary>
public sealed class PartitionedSidecarTests
{
    private const string PowerOff2 = "60 vanish 2; 60 exporter 2 leave";

    [Theory]
    [InlineData("60 isolate 3; 480 heal 3", "MemberFault", "3")]
    [InlineData(
        $"{PowerOff2}; 60 vanish 3; 60 exporter 3 leave",
        "MemberFault QuorumDown",
        "",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("60 isolate 3; 60 kill 3", "", "3", Traits = [Tier.Name, Tier.Sweeps])]
    // The hosts answer, so no sidecar is partitioned.
    [InlineData("60 kill 2 3", "QuorumDown", "2 3", Traits = [Tier.Name, Tier.Sweeps])]
    public void APartitionedSidecarPagesAndOpensNoTicketAboutOtherMembers(string steps, string pages, string down)
    {
        var alerts = Play(600, steps);

        Assert.Equal(pages, string.Join(' ', alerts.PageNames));
        Assert.Equal(down, string.Join(' ', GetTickets(alerts).Select(GetNode).Order()));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AnOpenTicketStaysWhileItsLastSidecarIsPartitioned()
    {
        var alerts = Play(1200, $"{PowerOff2}; 480 vanish 3; 480 exporter 3 leave");

        var ticket = Assert.Single(GetTickets(alerts));
        Assert.Equal(("2", TimeSpan.FromSeconds(1200)), (GetNode(ticket), ticket.To));
    }

    [Theory, InlineData(25, "3"), InlineData(200, "2 3", Traits = [Tier.Name, Tier.Sweeps])]
    public void APathThatReturnsLateOpensATicketOnlyAfter80Seconds(int late, string down)
    {
        var alerts = Play(
            720,
            $"60 isolate 3; 470 exporter 3 blind 10.0.0.2:9998; 480 heal 3; {480 + late} exporter 3 blind -"
        );

        Assert.Equal(down, string.Join(' ', GetTickets(alerts).Select(GetNode).Order()));
    }

    private static IEnumerable<Firing> GetTickets(AlertTimeline alerts) =>
        alerts.Firings.Where(alert => alert.Name == "MemberDown");

    private static string GetNode(Firing ticket) => ticket.GetLabel("subject").Split('.', ':')[3];

    private static AlertTimeline Play(int seconds, string steps)
    {
        var incident = IncidentTable.Create(["partition", $"{seconds}", "", steps, "beside"]);
        return IncidentRun.Play(incident with { DecidesTickets = true }, incident.Watching).Evaluate(Matrix.Rules);
    }
}
