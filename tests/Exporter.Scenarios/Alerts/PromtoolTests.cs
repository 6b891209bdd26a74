namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that promtool and the exporter's own evaluator raise the same alerts, with the same labels and
/// times.</summary>
public sealed class PromtoolTests
{
    private const int BatchSize = 12;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>Runs the shortest incident of each kind, all in one promtool run.</summary>
    [Fact]
    public async Task EvaluatorMatchesPromtoolForOneIncidentOfEachKind()
    {
        var sample = Incidents
            .Kinds.Select(kind => kind.Where(IsSample).MinBy(incident => incident.Length))
            .OfType<AlertIncident>()
            .ToArray();
        Assert.InRange(sample.Length, 10, Incidents.Kinds.Count);
        await AssertSameAsync([.. sample.SampleEvery(5)]);
    }

    /// <summary>Runs two incidents per alert: one that raises it, and one that stays just below its
    /// threshold.</summary>
    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task EvaluatorMatchesPromtoolForEveryAlert() =>
        await Parallel.ForEachAsync(
            IncidentBatch.Split(
                [
                    .. PromtoolRules
                        .Shipped.Alerts.Concat(Matrix.TicketNames)
                        .SelectMany(alert =>
                            new[]
                            {
                                Incidents.FindShortest(incident => incident.Alerts.Contains(alert)),
                                Incidents.FindShortest(incident => incident.JustBelow == alert),
                            }
                        )
                        .OfType<AlertIncident>()
                        .Distinct(),
                ],
                BatchSize
            ),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = Ct },
            async (batch, _) =>
            {
                await AssertSameAsync(batch);
                await AssertSameTicketsAsync(batch);
            }
        );

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task EvaluatorMatchesPromtoolForEveryRecordedIncident()
    {
        foreach (var name in RecordedIncidents.Names)
        {
            Assert.Equal(
                $"{RecordedIncidents.Timeline(name)}",
                $"{await PromtoolRules.Shipped.PlayAsync(RecordedIncidents.Play(name), Ct)}"
            );
        }
    }

    private static bool IsSample(AlertIncident incident) =>
        incident.StepSeconds == 15 && incident.Alerts.Any() && !IncidentBatch.StandsAlone(incident);

    private static async Task AssertSameAsync(AlertIncident[] incidents)
    {
        var timelines = await IncidentBatch.Create(incidents, Matrix.Alone).PlayAsync(PromtoolRules.Shipped, Ct);

        Assert.All(incidents, one => Assert.Equal($"{Matrix.Timeline(one)}", $"{timelines[one.Name]}"));
    }

    private static async Task AssertSameTicketsAsync(AlertIncident[] incidents)
    {
        var timelines = await IncidentBatch.Create(incidents, Matrix.Alone).PlayAsync(PromtoolRules.Tickets, Ct);

        Assert.All(incidents, one =>
            Assert.Equal($"{Matrix.Alone(one).Evaluate(Matrix.Tickets)}", $"{timelines[one.Name]}")
        );
    }
}
