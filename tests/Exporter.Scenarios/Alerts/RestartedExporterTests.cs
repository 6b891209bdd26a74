namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Restarts the exporter while alerts are pending or firing. Losing its in-memory state must not make an alert
/// resolve or fire again.</summary>
public sealed class RestartedExporterTests
{
    /// <summary>A new process has never heard the slow or unlisted leader, cannot list the proxies without a quorum,
    /// or has not yet compared the access services. Another page then stands in: see docs/limits.md.</summary>
    private static readonly ImmutableArray<string> PageUnderAnotherName =
    [
        "a-follower-is-replaced-while-the-leader-answers-too-slowly",
        "an-access-service-reaches-no-blobnode",
        "the-only-listed-member-stops",
        "the-quorum-is-lost-and-then-a-proxy-dies",
    ];

    /// <summary>Only some writes fail, so chance decides when the canary adds the page about requests to
    /// MemberFault.</summary>
    private const string PagesClientsByChance = "the-access-service-is-dead-beside-a-read-only-member";

    public static TheoryData<string> Watched =>
        Incidents.SelectSample(incident =>
            incident is { Watching: ExporterPlacement.Central, Also: null } && incident.Alerts.Any()
        );

    public static TheoryData<string> WithTickets =>
        [
            .. Watched
                .Select(row => row.Data)
                .Intersect(MatrixTests.Direct.Select(row => row.Data))
                .Where(name => Incidents.Named(name).Tickets.Length > 0),
        ];

    [Theory]
    [MemberData(nameof(Watched))]
    public void RestartsLoseNoPageAndAddNone(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        var restarts = GetRestarts(incident, whole.Pages, TimeSpan.FromMinutes(1));

        var restarted = Restarted(incident.WithVariantTickets(), restarts).Evaluate(Matrix.Rules);

        AssertNoPageIsLost(name, whole, restarted);
        Assert.Empty(incident.Tickets.Where(Incidents.IsCheckedInVariants).Except(restarted.TicketNames));
        var addsPage = restarted
            .Pages.CountBy(page => (page.Alert, page.Labels))
            .Any(same => same.Value > whole.Pages.Count(page => (page.Alert, page.Labels) == same.Key));
        Assert.True(!addsPage || PageUnderAnotherName.Contains(name), $"\n{whole}became\n{restarted}");
    }

    /// <summary>The exporter restores its tickets from its state file. Each must fire as often, and for about as long.
    /// In some incidents, a restart starts a ticket's timers again, or brings forward the read that ends the ticket.
    /// Golden/restarts records each such change.</summary>
    [Theory]
    [MemberData(nameof(WithTickets))]
    public void RestartsChangeNoTicket(string name)
    {
        var (incident, rules) = (Incidents.Named(name), BuiltInRules.LoadShipped());
        var whole = Matrix.Alone(incident).EvaluateApart(rules);
        var changes = new List<string>();
        foreach (var ticket in whole.TicketNames)
        {
            var (own, rule) = (
                whole.Only(new HashSet<string> { ticket }),
                rules.All.First(rule => rule.ShortName == ticket)
            );
            var restarts = GetRestarts(incident, own.Firings, rule.For);
            using var folder = new TempFolder();

            var restarted = Restarted(incident, restarts).EvaluateApart(rules, (restarts, folder.Path));

            Assert.Empty(restarted.TicketNames.Except(whole.TicketNames).Except([incident.JustBelow]));
            var after = restarted.Only(new HashSet<string> { ticket });
            changes.AddRange(AreAlike(own, after, rule.KeepFiringFor) ? [] : [$"{own}became\n{after}"]);
        }
        var recorded = $"tests/Exporter.Scenarios/Golden/restarts/{name}.txt";
        if (changes.Count > 0 || File.Exists(AlertFiles.InRepository(recorded)))
        {
            GoldenFile.AssertMatches(recorded, string.Join('\n', changes));
        }
    }

    private static InputSeries Restarted(AlertIncident incident, HashSet<TimeSpan> restarts)
    {
        return IncidentRun.Play(incident with { Script = Script });

        void Script(IncidentRun run)
        {
            incident.Script(run);
            foreach (var at in restarts)
            {
                run.At($"{at.TotalSeconds}", () => run.Watchers.ForEach(watcher => watcher.Restart(hasStorage: true)));
            }
        }
    }

    /// <summary>Returns restart times halfway through the wait and through the firing of each alert.</summary>
    private static HashSet<TimeSpan> GetRestarts(AlertIncident incident, IEnumerable<Firing> alerts, TimeSpan wait)
    {
        // With steps of minutes, a restart between two steps would make every later scrape see stale polls.
        var step = TimeSpan.FromSeconds(incident.StepSeconds < 300 ? 0.001 : incident.StepSeconds);
        return
        [
            .. from firing in alerts
            from at in (TimeSpan[])[firing.From - (wait / 2), firing.From + ((firing.To - firing.From) / 2)]
            where at >= step
            select at - TimeSpan.FromTicks(at.Ticks % step.Ticks),
        ];
    }

    /// <summary>Asserts that each page still fires with its labels. Measuring again, or waiting for clustermgr's next
    /// refresh, may move its start and its end by some minutes.</summary>
    private static void AssertNoPageIsLost(string name, AlertTimeline whole, AlertTimeline restarted)
    {
        var shift = TimeSpan.FromMinutes(3) + (4 * whole.Step);
        Assert.All(
            whole.Pages.Where(page =>
                !(name == PagesClientsByChance && page.GetLabel("subject") == "requests")
                // Each restart pauses a delay, which can move a late page beyond the end of the incident.
                && page.From + TimeSpan.FromMinutes(2) <= whole.Firings.Max(firing => firing.To)
            ),
            page =>
                Assert.True(
                    restarted.Pages.Any(other =>
                        (
                            PageUnderAnotherName.Contains(name)
                            || (other.Alert, other.Labels) == (page.Alert, page.Labels)
                        )
                        && other.From <= page.From + shift
                        && other.To >= page.To - Thresholds.StatisticsRefreshDelay - (2 * whole.Step)
                    ),
                    $"\n{whole}became\n{restarted}"
                )
        );
    }

    /// <summary>A restart shifts the polls that run every five minutes, and may reset the timer of keep_firing_for. So
    /// a ticket may resolve that much later.</summary>
    private static bool AreAlike(AlertTimeline whole, AlertTimeline restarted, TimeSpan keepFiringFor) =>
        whole.Firings.Length == restarted.Firings.Length
        && whole.Firings.All(firing =>
            restarted.Firings.Any(other =>
                other.Labels == firing.Labels
                && other.From <= firing.From + (4 * whole.Step)
                && other.To >= firing.To - whole.Step
                && other.To <= firing.To + whole.Step + TimeSpan.FromMinutes(5) + keepFiringFor
            )
        );
}
