namespace ClustermgrExporter.Tests.Commands.Rehearse;

/// <summary>Compares the alerts that a rehearsal predicts with those that the shipped rules raise from scraped
/// series.</summary>
public sealed class ForecastTests(ITestOutputHelper output)
{
    /// <summary>A duration that equals no rule's "for", so that no alert fires at the very end, where only one side
    /// would see it.</summary>
    private const string Lasts = "33:00";

    /// <summary>The allowed timing difference: one side evaluates the rules every 15 s, the other every 10 s.</summary>
    private static readonly TimeSpan MaxDistance = TimeSpan.FromSeconds(15);

    /// <summary>A ticket also waits for a scrape, and for ClustermgrTicket, which runs once a minute.</summary>
    private static readonly TimeSpan TicketDelivery = TimeSpan.FromSeconds(75);

    /// <summary>IncidentRun scrapes 2.5 s after the nominal time of each step.</summary>
    private static readonly TimeSpan LabelOffset = TimeSpan.FromSeconds(2.5);

    /// <summary>Four representative scenarios, or all of them if INCIDENT is set.</summary>
    public static TheoryData<string> Scenarios => [.. Scenario.All.Select(scenario => scenario.Name)];

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Scenarios))]
    public async Task ForecastPredictsTheAlertsOfTheRulesAndTheirTiming(string name)
    {
        var scenario = Scenario.Parse(name).WithoutRecovery;
        var incident = new AlertIncident($"unmended-{name}", Lasts, [], run => scenario.Play(run.Cluster))
        {
            Shape = options => scenario.Configure(AlertIncident.Quick(options)),
            DecidesTickets = true,
        };
        var fired = IncidentRun.Play(incident).Evaluate(Matrix.Rules);

        var predicted = await Forecast.PredictAsync(
            scenario,
            incident.Shape(new SimulatorOptions { FirstLeader = 1 }),
            "prod",
            SitesOfTests.Shipped,
            IncidentRun.Time(Lasts)
        );

        // Prometheus gives all tickets one name, and a rehearsal lists each under its own.
        var actual = fired.Firings.ToLookup(firing => firing.Name);
        output.WriteLine(
            $"{fired}\n{string.Join('\n', predicted.Select(alert => $"{alert.FiresAt} {alert.Rule.Name}"))}"
        );
        Assert.Equal(
            actual.Select(alert => alert.Key).Order(),
            predicted.Select(alert => alert.Rule.ShortName).Order()
        );
        Assert.All(predicted, alert =>
            Assert.InRange(
                actual[alert.Rule.ShortName].Min(period => period.From) + LabelOffset,
                alert.FiresAt - MaxDistance,
                alert.FiresAt
                    + MaxDistance
                    + (Matrix.TicketNames.Contains(alert.Rule.ShortName) ? TicketDelivery : default)
            )
        );
    }
}
