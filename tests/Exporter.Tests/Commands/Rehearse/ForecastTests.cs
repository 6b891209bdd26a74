namespace ClustermgrExporter.Tests.Commands.Rehearse;

/// <summary>Compares the alerts that a rehearsal predicts with those that the shipped rules raise from scraped
/// series.</summary>
public sealed class ForecastTests(ITestOutputHelper output)
{
    /// <summary>A duration that equals no rule's "for", so that no alert fires at the very end, where only one side
    /// would see it.</summary>
    private const string Lasts = "31:00";

    /// <summary>The allowed timing difference: one side evaluates the rules every 15 s, the other every 10 s.</summary>
    private static readonly TimeSpan MaxDistance = TimeSpan.FromSeconds(15);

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
        };
        var fired = IncidentRun.Play(incident).Evaluate(Matrix.Rules);

        var predicted = await Forecast.PredictAsync(
            scenario,
            incident.Shape(new SimulatorOptions { FirstLeader = 1 }),
            "prod",
            SitesOfTests.Shipped,
            IncidentRun.Time(Lasts)
        );

        var firsts = predicted
            .GroupBy(alert => alert.Rule.ShortName)
            .ToDictionary(group => group.Key, group => group.Min(alert => alert.At));
        output.WriteLine($"{fired}\n{string.Join('\n', firsts.Select(alert => $"{alert.Value} {alert.Key}"))}");
        Assert.Equal(fired.Alerts, firsts.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(
            fired
                .Firings.Select(firing => $"{firing.Alert}{{{firing.Labels}}}")
                .Distinct()
                .Order(StringComparer.Ordinal),
            predicted
                .Select(alert => $"{alert.Rule.ShortName}{{{FormatLabels(alert.Message)}}}")
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
        Assert.All(
            fired.Firings.GroupBy(firing => firing.Alert),
            firing =>
                Assert.InRange(
                    firing.Min(period => period.From) + LabelOffset,
                    firsts[firing.Key] - MaxDistance,
                    firsts[firing.Key] + MaxDistance
                )
        );
    }

    private static string FormatLabels(AlertMessage alert) =>
        string.Join(
            ',',
            alert
                .Labels.Where(label => label.Key is not ("alertname" or "severity" or "rehearsal"))
                .Select(label => $"{label.Key}=\"{label.Value}\"")
        );
}
