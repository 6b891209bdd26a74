namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Evaluates all rules for each incident. Exactly the expected alerts must fire, at the times in
/// timelines.txt.</summary>
public sealed class MatrixTests
{
    public static TheoryData<string> Names => Incidents.Names;

    public static TheoryData<string> Recordings => [.. RecordedIncidents.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public void SimulatedIncidentRaisesExactlyTheExpectedAlerts(string name)
    {
        var incident = Incidents.Named(name);

        var timeline = Matrix.Timeline(incident);

        Assert.Equal("", timeline.Errors);
        TimelineFile.AssertMatches(name, timeline);
        Assert.Equal(incident.Pages, timeline.PageNames);
        Assert.Equal(incident.Tickets.Order(StringComparer.Ordinal), timeline.TicketNames);
        Assert.InRange(Matrix.Alone(incident).GetLongestLabel(), 1, Incident.MaxDescription);
    }

    /// <summary>ExporterAbsent depends on whether another cluster is scraped, and so do tickets about exporters.
    /// </summary>
    public static TheoryData<string> AboutOneCluster =>
        Incidents.SelectNames(incident => !IncidentBatch.StandsAlone(incident));

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(AboutOneCluster))]
    public void ALargeHealthyClusterInTheSamePrometheusChangesNoAlert(string name) =>
        Assert.Equal(
            $"{Matrix.Timeline(Incidents.Named(name))}",
            $"{Matrix.Input(Incidents.Named(name)).Evaluate(Matrix.Rules)}"
        );

    [Theory]
    [MemberData(nameof(Recordings))]
    public void RecordedIncidentRaisesExactlyTheExpectedAlerts(string name)
    {
        var timeline = RecordedIncidents.Timeline(name);

        Assert.Equal("", timeline.Errors);
        TimelineFile.AssertMatches($"recording-{name}", timeline);
        Assert.Equal(RecordedIncidents.Pages(name), timeline.Alerts);
        Assert.Equal("nothing\n", $"{RecordedIncidents.Play(name).Evaluate(Matrix.Tickets)}");
    }

    /// <summary>The incidents that a single central exporter can alert on without Prometheus.</summary>
    public static TheoryData<string> Direct =>
        Incidents.SelectNames(incident =>
            incident is { Watching: ExporterPlacement.Central, LabelsClash: null, Also: null }
            && !Matrix.Rules.All.Any(rule => rule.NeedsPrometheus && incident.Alerts.Contains(rule.ShortName))
        );

    /// <summary>Without Prometheus, the exporter evaluates each cluster separately, using only that cluster's
    /// series.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Direct))]
    public void TheExporterRaisesTheSamePagesAsPrometheus(string name) =>
        Assert.Equal(
            Matrix.Timeline(Incidents.Named(name)).Pages,
            Matrix.Alone(Incidents.Named(name)).EvaluateApart(BuiltInRules.LoadShipped()).Pages
        );

    [Fact]
    public void TimelinesFileHasNoEntriesForDeletedIncidents()
    {
        var gone = TimelineFile
            .Names.Except(Incidents.All.Select(incident => incident.Name))
            .Except(RecordedIncidents.Names.Select(name => $"recording-{name}"))
            .ToList();
        if (GoldenFile.IsUpdated)
        {
            TimelineFile.Remove(gone);
            gone.Clear();
        }

        Assert.Empty(gone);
    }

    /// <summary>The first incident of each page, and the example of each cause that pages.</summary>
    public static TheoryData<string, ServerVersion> PagesOfVersions
    {
        get
        {
            var plain = Incidents
                .All.Where(incident =>
                    incident
                        is { Watching: ExporterPlacement.Central, Also: null, LabelsClash: null, Pages.Length: > 0 }
                    && incident.Shape(new()).Version == new SimulatorOptions().Version
                )
                .ToList();
            var first = Matrix.PageNames.Select(page => plain.Find(incident => incident.Pages.Contains(page)));
            return
            [
                .. from incident in first
                    .OfType<AlertIncident>()
                    .Union(plain.Where(incident => incident.Cause.Length > 0))
                from version in (ServerVersion[])
                    [ServerVersion.V33, ServerVersion.V35, ServerVersion.V36, ServerVersion.Master]
                // v3.3 has no metrics of its disks.
                where version != ServerVersion.V33 || !incident.Pages.Contains("DiskHung")
                select (incident.Name, version),
            ];
        }
    }

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(PagesOfVersions))]
    public void AnIncidentPagesAlikeOnEachVersion(string name, ServerVersion version)
    {
        var incident = Incidents.Named(name);

        var series = IncidentRun.Play(
            incident with
            {
                Shape = options => incident.Shape(options) with { Version = version },
            }
        );

        Assert.Equal(incident.Pages, series.Evaluate(Matrix.Rules).PageNames);
    }
}
