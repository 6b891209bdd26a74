namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Evaluates all rules for each incident. Exactly the expected alerts must fire, at the times in
/// timelines.txt.</summary>
public sealed class MatrixTests
{
    private static readonly AlertmanagerRouting Routing = AlertmanagerRouting.LoadShipped();

    public static TheoryData<string> Names => Incidents.Names;

    public static TheoryData<string> Recordings => [.. RecordedIncidents.Names];

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Names))]
    public void SimulatedIncidentRaisesExactlyTheExpectedAlerts(string name)
    {
        var incident = Incidents.Named(name);

        var timeline = Matrix.Timeline(incident);

        TimelineFile.AssertMatches(name, timeline);
        Assert.Equal("", timeline.Errors);
        Assert.Equal([.. incident.Raises.Order(StringComparer.Ordinal)], timeline.Alerts);
        Assert.Empty(FindLatePages(timeline));
    }

    [Theory]
    [MemberData(nameof(Recordings))]
    public void RecordedIncidentRaisesExactlyTheExpectedAlerts(string name)
    {
        var timeline = RecordedIncidents.Timeline(name);

        Assert.Equal("", timeline.Errors);
        TimelineFile.AssertMatches($"recording-{name}", timeline);
        Assert.Equal(RecordedIncidents.Raises(name), timeline.Alerts);
    }

    /// <summary>The incidents that a single central exporter can alert on without Prometheus.</summary>
    public static TheoryData<string> Direct =>
        Incidents.SelectNames(incident =>
            incident is { Watching: ExporterPlacement.Central, LabelsClash: null, Also: null }
            && !incident.Raises.Any(alert => AlertTraits.Of(alert).NeedsPrometheus)
        );

    /// <summary>Without Prometheus, the exporter evaluates each cluster separately, using only that cluster's
    /// series.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Direct))]
    public void PerClusterEvaluationRaisesTheSameAlertsAsCombinedEvaluation(string name) =>
        Assert.Equal(
            $"{Matrix.Timeline(Incidents.Named(name))}",
            $"{Matrix.Alone(Incidents.Named(name)).EvaluateApart(Matrix.Rules)}"
        );

    [Fact]
    public void TimelinesFileHasNoEntriesForDeletedIncidents()
    {
        var gone = TimelineFile
            .Names.Except(Incidents.All.SelectMany(incident => (string[])[incident.Name, $"{incident.Name}-compact"]))
            .Except(RecordedIncidents.Names.Select(name => $"recording-{name}"))
            .ToList();
        if (GoldenFile.IsUpdated)
        {
            TimelineFile.Remove(gone);
            gone.Clear();
        }

        Assert.Empty(gone);
    }

    /// <summary>Finds pages that were inhibited by their cause, but outlast it because of keep_firing_for. Alertmanager
    /// would send such a page after the incident is over.</summary>
    private static IEnumerable<Firing> FindLatePages(AlertTimeline timeline) =>
        timeline.Pages.Where(page =>
        {
            var causes = timeline
                .Firings.Where(cause =>
                    Routing.Inhibits(cause.GetLabel, page.GetLabel) && cause.From <= page.From && page.From <= cause.To
                )
                .ToList();
            var kept = Matrix.Rules.All.First(rule => rule.Name == AlertTimeline.Prefix + page.Alert).KeepFiringFor;
            return causes.Count > 0
                && causes.Max(cause => cause.To) is var over
                && page.To > over
                && page.To - kept <= over;
        });
}
