using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Restarts the exporter while alerts are pending or firing. Losing its in-memory state must not make an alert
/// resolve or fire again.</summary>
public sealed class RestartedExporterTests
{
    /// <summary>Incidents in which a restart moves pages, because the new process must measure again. Each of their
    /// pages must still fire. See docs/limits.md.</summary>
    private static readonly ImmutableArray<string> NeedEarlierProbes =
    [
        "a-host-is-dead-and-for-a-while-no-client-can-write",
        "a-partitioned-member-is-stopped-for-over-an-hour",
        "a-power-cut",
        "a-power-cut-beside-a-canary",
        "a-proxy-dies-and-then-a-disk-hangs",
        "a-proxy-dies-and-then-another-idc",
        "a-proxy-dies-and-then-the-quorum-is-lost",
        "a-proxy-hangs",
        "an-access-service-reaches-no-blobnode",
        "an-exporter-restarts-while-an-idc-is-dark",
        "clients-cannot-write-soon-after-a-lost-leader",
        "scenario-leader-hung",
        "scenario-proxies-lost",
        "scenario-service-offline",
        PagesClientsByChance,
        "the-quorum-is-lost-and-then-a-proxy-dies",
        "the-scheduler-that-leads-hangs",
        "writes-fail-soon-after-a-disk-paged-as-hung",
    ];

    /// <summary>Incidents in which a restart starts the timers of a ticket again, and changes no page.</summary>
    private static readonly ImmutableArray<string> MoveOnlyTickets =
    [
        "a-disk-is-slow",
        "a-file-system-is-damaged",
        "access-names-a-load-balancer",
        "an-exporter-restarts-while-all-idcs-are-dark",
        "an-idc-is-dark-and-another-one-seems-so",
        "blobnodes-accept-no-connections",
        "no-volume-is-idle-while-a-host-is-stopped",
        "scenario-disk-slow",
        "the-queues-of-repairs-and-drops-grow",
        "the-scheduler-that-leads-dies-and-then-the-other",
    ];

    /// <summary>A new process has never heard the slow leader, so QuorumDown replaces MemberFault.</summary>
    private const string PagesUnderAnotherName = "a-follower-is-replaced-while-the-leader-answers-too-slowly";

    /// <summary>Only some writes fail, so chance decides when the canary adds the page about requests to
    /// MemberFault.</summary>
    private const string PagesClientsByChance = "the-access-service-is-dead-beside-a-read-only-member";

    /// <summary>Caches simulations, because both tests use the same restart times for an incident with only one
    /// alert.</summary>
    private static readonly ConcurrentDictionary<string, InputSeries> Played = new();

    private static readonly AlertmanagerRouting Routing = AlertmanagerRouting.LoadShipped();

    public static TheoryData<string> Watched =>
        Incidents.SelectSample(incident =>
            incident is { Watching: ExporterPlacement.Central, Also: null, Raises.Length: > 0, HasNoOutage: false }
        );

    public static TheoryData<string> Direct =>
        [.. Watched.Select(row => row.Data).Intersect(MatrixTests.Direct.Select(row => row.Data))];

    [Theory]
    [MemberData(nameof(Watched))]
    public void RestartsLoseNoCompactPageAndAddNone(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.CompactTimeline(incident);

        var restarted = Restarted(incident, Matrix.Timeline(incident)).Evaluate(Matrix.Compact);

        AssertNoPageIsLost(name, whole, restarted);
        Assert.Empty(whole.TicketNames.Intersect(Incidents.VariantTickets).Except(restarted.TicketNames));
        var addsPage = restarted
            .Pages.CountBy(page => (page.Alert, page.Labels))
            .Any(same => same.Value > whole.Pages.Count(page => (page.Alert, page.Labels) == same.Key));
        Assert.True(addsPage == (name == PagesUnderAnotherName), $"\n{whole}became\n{restarted}");
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void EachExemptionIsStillNeeded() =>
        Assert.All(
            NeedEarlierProbes
                .Concat(MoveOnlyTickets)
                .AsParallel()
                .Where(name =>
                    Record.Exception(() => CheckPrometheus(name, allowsExemption: false)) is null
                    && Record.Exception(() => CheckBuiltIn(name, allowsExemption: false)) is null
                ),
            Assert.Fail
        );

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Watched))]
    public void PrometheusRaisesTheSameAlertsWhenTheExporterRestarts(string name) =>
        CheckPrometheus(name, allowsExemption: true);

    /// <summary>Here the exporter evaluates the rules instead of Prometheus, and restores alerts from its state
    /// file.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Direct))]
    public void BuiltInEvaluatorRaisesTheSameAlertsWhenTheExporterRestarts(string name) =>
        CheckBuiltIn(name, allowsExemption: true);

    private static void CheckPrometheus(string name, bool allowsExemption)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);

        var restarted = Restarted(incident, whole);

        AssertSame(
            name,
            whole,
            restarted.Beside(Matrix.Well(incident)).Evaluate(Matrix.Rules),
            GetRestarts(incident, whole),
            allowsExemption
        );
    }

    private static void CheckBuiltIn(string name, bool allowsExemption)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        foreach (var alert in whole.Alerts)
        {
            var own = whole.Only(new HashSet<string> { alert });
            using var folder = new TempFolder();

            var restarted = Restarted(incident, own)
                .EvaluateApart(Matrix.Rules, (GetRestarts(incident, own).ToHashSet(), folder.Path));

            AssertSame(name, whole, restarted, GetRestarts(incident, own), allowsExemption);
        }
    }

    private static InputSeries Restarted(AlertIncident incident, AlertTimeline whole)
    {
        var restarts = GetRestarts(incident, whole).ToList();
        return Played.GetOrAdd(
            $"{incident.Name} {string.Join(' ', restarts)}",
            _ => IncidentRun.Play(incident.WithVariantTickets() with { Script = Script })
        );

        void Script(IncidentRun run)
        {
            incident.Script(run);
            foreach (var at in restarts)
            {
                run.At($"{at.TotalSeconds}", () => run.Watchers.ForEach(watcher => watcher.Restart(hasStorage: true)));
            }
        }
    }

    /// <summary>Returns restart times halfway through each alert's pending and firing periods. Skips times before
    /// ClientsCannotRead fires, because a canary that restarts while writes fail has no blob to read.</summary>
    private static IEnumerable<TimeSpan> GetRestarts(AlertIncident incident, AlertTimeline alerts) =>
        alerts
            .Firings.SelectMany(firing =>
                (TimeSpan[])
                    [
                        firing.From - (PromtoolRules.Shipped.All.First(rule => rule.Name == firing.Alert).For / 2),
                        firing.From + ((firing.To - firing.From) / 2),
                    ]
            )
            // With steps of minutes, a restart between two steps would make every later scrape see stale polls.
            .Select(at => incident.StepSeconds < 300 ? at : at - TimeSpan.FromTicks(at.Ticks % alerts.Step.Ticks))
            .Where(at =>
                at > TimeSpan.Zero
                && !Matrix
                    .Timeline(incident)
                    .Firings.Any(firing => (firing.Alert == "ClientsCannotRead" && firing.From >= at))
            )
            .Distinct();

    /// <summary>Asserts that each page that no Outage inhibits still fires with its labels. Measuring again, or waiting
    /// for clustermgr's next refresh, may move its start and its end by some minutes.</summary>
    private static void AssertNoPageIsLost(string name, AlertTimeline whole, AlertTimeline restarted)
    {
        var shift = TimeSpan.FromMinutes(3) + (4 * whole.Step);
        Assert.All(
            whole.Firings.Where(page =>
                page.Severity is "page" or "critical"
                && !(name == PagesClientsByChance && page.GetLabel("subject") == "requests")
                // Each restart pauses a delay, which can move a late page beyond the end of the incident.
                && page.From + TimeSpan.FromMinutes(2) <= whole.Firings.Max(firing => firing.To)
                && !whole.Firings.Any(cause =>
                    cause.Alert == "Outage"
                    && cause.From <= page.From
                    && Routing.Inhibits(cause.GetLabel, page.GetLabel)
                )
            ),
            page =>
                Assert.True(
                    restarted.Firings.Any(other =>
                        (
                            name == PagesUnderAnotherName
                                ? other.Severity == page.Severity
                                : (other.Alert, other.Labels) == (page.Alert, page.Labels)
                        )
                        && other.From <= page.From + shift
                        && other.To >= page.To - Thresholds.StatisticsRefreshDelay - (2 * whole.Step)
                    ),
                    $"\n{whole}became\n{restarted}"
                )
        );
    }

    /// <summary>Asserts that the same alerts fire after the restart, equally often and for about as long.</summary>
    private static void AssertSame(
        string name,
        AlertTimeline whole,
        AlertTimeline restarted,
        IEnumerable<TimeSpan> restarts,
        bool allowsExemption
    )
    {
        Assert.Empty(restarted.Alerts.Except(whole.Alerts).Except([Incidents.Named(name).JustBelow]));
        if ((allowsExemption && NeedEarlierProbes.Contains(name)) || name == PagesUnderAnotherName)
        {
            AssertNoPageIsLost(name, whole, restarted);
            return;
        }
        if (allowsExemption && MoveOnlyTickets.Contains(name))
        {
            (whole, restarted) = (
                whole with
                {
                    Firings = [.. whole.Pages],
                },
                restarted with
                {
                    Firings = [.. restarted.Pages],
                }
            );
        }

        // A restart shifts the polls that run every five minutes, so an alert may resolve that much later.
        var late = whole.Step + TimeSpan.FromMinutes(5);
        Assert.True(
            whole.Firings.Length == restarted.Firings.Length
                && whole.Firings.All(firing =>
                    restarted.Firings.Any(other =>
                        other.Alert == firing.Alert
                        && other.Labels == firing.Labels
                        && other.From <= firing.From + (4 * whole.Step)
                        // A restarted exporter does not prolong the page of a repair that is over.
                        && other.To >= firing.To - (firing.Alert == "DiskBroken" ? 2 * whole.Step : whole.Step)
                        // The restart may reset the keep_firing_for timer.
                        && other.To
                            <= GetLatestEnd(firing)
                                + late
                                + PromtoolRules.Shipped.All.First(rule => rule.Name == firing.Alert).KeepFiringFor
                    )
                ),
            $"\n{whole}became\n{restarted}"
        );

        // After a restart, the exporter observes a repair for at least 15 minutes again, until a unit moves.
        TimeSpan GetLatestEnd(Firing firing) =>
            firing.Alert == "DiskBroken"
                ? restarts.Append(firing.From).Max() + (firing.To - firing.From) + TimeSpan.FromMinutes(15)
                : firing.To;
    }
}
