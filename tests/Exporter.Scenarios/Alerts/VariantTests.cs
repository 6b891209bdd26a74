namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks that incidents raise the same alerts however the exporters are deployed.</summary>
public sealed class VariantTests
{
    /// <summary>A sample of incidents with 15 s steps. Excludes near misses, which are tested with only one
    /// deployment.</summary>
    public static TheoryData<string> Fine =>
        Incidents.SelectSample(incident =>
            incident is { StepSeconds: 15, JustBelow: null, Watching: ExporterPlacement.Central, Also: null }
        );

    [Theory]
    [MemberData(nameof(Fine))]
    public void ReplicasRaiseTheSameAlertsAsOneExporter(string name) =>
        AssertSameAlerts(Incidents.Named(name), ExporterPlacement.Twice);

    [Theory]
    [MemberData(nameof(Fine))]
    public void SidecarsRaiseTheSameAlertsAsOneExporter(string name) =>
        AssertSameAlerts(Incidents.Named(name), ExporterPlacement.Sidecars);

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void SingleExporterAbsentAlertFiresWhenAllExportersAreDown()
    {
        var timeline = IncidentRun.Play(Incidents.Named("the-exporters-are-gone")).Evaluate(Matrix.Rules);

        var firing = Assert.Single(timeline.Firings);
        Assert.Equal(("ExporterAbsent", "cluster=\"prod\""), (firing.Alert, firing.Labels));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void StoppedDemoRaisesNoAlertAndDoesNotMaskARealCluster()
    {
        var demo = IncidentRun.Play(Incidents.Named("a-demo-ends"), name: "demo");

        Assert.Empty(demo.Evaluate(Matrix.Rules).Firings);
        var beside = demo.Beside(IncidentRun.Play(Incidents.Named("the-exporters-are-gone"))).Evaluate(Matrix.Rules);
        Assert.Equal("ExporterAbsent", Assert.Single(beside.Firings).Alert);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void SimultaneousIncidentsInTwoClustersRaiseIndependentAlerts()
    {
        var one = Incidents.Named("both-followers-killed");
        var two = Incidents.Named("every-member-cut-off-from-every-other");

        var timeline = Matrix
            .Alone(one)
            .Beside(IncidentRun.Play(two with { DecidesTickets = true }, name: "second"))
            .Evaluate(Matrix.Rules);

        Assert.Equal(Matrix.Timeline(one).ToString(), timeline.Of("prod").ToString());
        Assert.Equal(
            Matrix.Timeline(two).ToString().Replace("prod", "second", StringComparison.Ordinal),
            timeline.Of("second").ToString()
        );
    }

    /// <summary>The seeds vary the initial leader, the election timeout, and how long the new leader takes to
    /// respond.</summary>
    [Fact]
    public void NormalFailoverDoesNotPage()
    {
        Parallel.ForEach(
            Enumerable.Range(1, Sweep.Choose(1, 24)),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = Ct },
            seed =>
            {
                var members = seed % 2 == 0 ? 3 : 5;
                var failover = new AlertIncident($"failover-{seed}", "8:00", [], run =>
                {
                    run.At($"2:{seed:00}", () =>
                    {
                        if (run.Cluster.Leader is not { } leader)
                        {
                            return;
                        }
                        if (seed % 3 == 0)
                        {
                            run.Cluster.Hang(leader);
                        }
                        else
                        {
                            run.Cluster.Kill(leader);
                        }
                    });
                    run.At("5:00", () => Array.ForEach(run.Cluster.Members.ToArray(), member =>
                        {
                            run.Cluster.Resume(member.Id);
                            if (!member.Listening)
                            {
                                run.Cluster.Start(member.Id);
                            }
                        }));
                })
                {
                    Members = members,
                    StepSeconds = seed % 4 < 2 ? 10 : 15,
                    Shape = options =>
                        AlertIncident.Quick(options) with
                        {
                            Members = members,
                            Seed = (ulong)seed,
                            FirstLeader = null,
                        },
                };

                var timeline = IncidentRun.Play(failover).Evaluate(Matrix.Rules);

                // A hung former leader stays hung after the failover, which does justify a page.
                string[] expected = seed % 3 == 0 ? ["MemberFault"] : [];
                Assert.True(timeline.Alerts.All(expected.Contains), $"seed {seed}: {timeline}");
            }
        );
    }

    /// <summary>Sidecars find the members themselves, so none is listed twice. They poll a learner, and share a
    /// member's partition, so the others report both as down.</summary>
    private static string[] ListToldOtherwise(AlertTimeline timeline) =>
        timeline.TicketNames.Contains("MemberDown") || timeline.PageNames.Contains("MemberFault")
            ? ["MemberListedTwice", "LearnerStuck", "MemberIsolated"]
            : ["MemberListedTwice"];

    private static void AssertSameAlerts(AlertIncident incident, ExporterPlacement watching)
    {
        var alone = Matrix.Timeline(incident);

        var timeline = Matrix.Alone(incident, watching).Evaluate(Matrix.Rules);

        var expected = watching == ExporterPlacement.Sidecars ? incident.PagesWithSidecars : incident.PagesWithReplicas;
        Assert.Equal("", timeline.Errors);
        Assert.True(timeline.PageNames.SequenceEqual(expected ?? alone.PageNames), $"\n{alone}became\n{timeline}");
        var lost = Matrix
            .TicketNames.Intersect(alone.TicketNames)
            .Where(Incidents.IsCheckedInVariants)
            .Except(timeline.TicketNames)
            .Except(watching == ExporterPlacement.Sidecars ? ListToldOtherwise(timeline) : []);
        Assert.False(lost.Any(), $"\n{alone}became\n{timeline}");
        AssertAlertsResolve(incident, alone, timeline);
    }

    /// <summary>Asserts that alerts which resolve with one exporter also resolve with several before the incident
    /// ends.</summary>
    private static void AssertAlertsResolve(AlertIncident incident, AlertTimeline alone, AlertTimeline timeline)
    {
        var last = alone.Firings.GroupBy(firing => firing.Name);
        var ended = last.Where(alert => alert.Max(firing => firing.To) < incident.Length - TimeSpan.FromMinutes(1));

        Assert.Empty(
            timeline
                .Firings.Where(firing => firing.To >= incident.Length - timeline.Step)
                .Select(firing => firing.Name)
                .Intersect(ended.Select(alert => alert.Key))
        );
    }

    private static CancellationToken Ct => TestContext.Current.CancellationToken;
}
