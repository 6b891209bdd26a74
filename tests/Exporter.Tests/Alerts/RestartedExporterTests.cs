using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>Restarts the exporter while alerts are pending or firing. Losing its in-memory state must not make an alert
/// resolve or fire again.</summary>
public sealed class RestartedExporterTests
{
    /// <summary>Incidents in which a restart loses no page, but moves alerts, or starts a ticket's delay again. See
    /// Limits in deploy-reference.md.</summary>
    private static readonly ImmutableArray<string> NeedEarlierProbes =
    [
        "a-follower-hangs",
        "a-leader-hangs",
        "a-leader-that-is-not-listed-loses-its-followers",
        "a-disk-is-slow",
        "an-access-service-reaches-no-blobnode",
        "disks-are-silent-after-the-quorum-is-back",
        "no-client-can-write-after-the-quorum-is-back",
        "writes-fail-soon-after-a-disk-paged-as-hung",
        "the-access-service-is-dead-beside-a-read-only-member",
        "a-partitioned-member-is-stopped-for-over-an-hour",
        "a-proxy-dies-and-then-a-disk-hangs",
        "scenario-disk-slow",
        "a-proxy-dies-and-then-the-quorum-is-lost",
        "the-quorum-is-lost-and-then-a-proxy-dies",
        "a-power-cut",
        "a-power-cut-beside-a-canary",
        "an-exporter-restarts-while-an-idc-is-dark",
        "an-idc-is-dark-and-another-one-seems-so",
        "a-proxy-hangs",
        "blobnodes-accept-no-connections",
        "the-scheduler-that-leads-hangs",
        "the-scheduler-that-leads-dies-and-then-the-other",
    ];

    /// <summary>Caches simulations, because both tests use the same restart times for an incident with only one
    /// alert.</summary>
    private static readonly ConcurrentDictionary<string, InputSeries> Played = new();

    private static readonly AlertmanagerRouting Routing = AlertmanagerRouting.LoadShipped();

    public static TheoryData<string> Watched =>
        Incidents.SelectSample(incident =>
            incident is { Watching: ExporterPlacement.Central, Also: null, Raises.Length: > 0, IsSetupMistake: false }
            // With every blobnode and a member's host gone, a restart delays HostsDown beyond the end of this incident.
            && incident.Name != "an-exporter-restarts-while-all-idcs-are-dark"
            // A new process has never heard the slow leader, and pages as QuorumDown instead of MemberFault.
            && incident.Name != "a-follower-is-replaced-while-the-leader-answers-too-slowly"
        );

    public static TheoryData<string> Direct =>
        [.. Watched.Select(row => row.Data).Intersect(MatrixTests.Direct.Select(row => row.Data))];

    [Theory]
    [MemberData(nameof(Watched))]
    public void PrometheusRaisesTheSameAlertsWhenTheExporterRestarts(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);

        var restarted = Restarted(incident, whole);

        AssertNoPageIsLost(Matrix.Alone(incident).Evaluate(Matrix.Compact), restarted.Evaluate(Matrix.Compact));
        AssertSame(name, whole, restarted.Beside(Matrix.Well(incident)).Evaluate(Matrix.Rules));
    }

    /// <summary>Here the exporter evaluates the rules instead of Prometheus, and restores alerts from its state
    /// file.</summary>
    [Theory]
    [MemberData(nameof(Direct))]
    public void BuiltInEvaluatorRaisesTheSameAlertsWhenTheExporterRestarts(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        foreach (var alert in whole.Alerts)
        {
            // Skip this alert: its restart would erase the hour of history that RepairQueueGrows compares against.
            if (alert == "AnotherDiskBroken" && whole.Alerts.Contains("RepairQueueGrows"))
            {
                continue;
            }
            var own = whole.Only(new HashSet<string> { alert });
            using var folder = new TempFolder();

            var restarted = Restarted(incident, own)
                .EvaluateApart(Matrix.Rules, (GetRestarts(incident, own).ToHashSet(), folder.Path));

            AssertSame(name, whole, restarted);
        }
    }

    private static InputSeries Restarted(AlertIncident incident, AlertTimeline whole)
    {
        var restarts = GetRestarts(incident, whole).ToList();
        return Played.GetOrAdd(
            $"{incident.Name} {string.Join(' ', restarts)}",
            _ => IncidentRun.Play(incident with { Script = Script })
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
                        firing.From - (Rules.Shipped.All.First(rule => rule.Name == firing.Alert).For / 2),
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
    private static void AssertNoPageIsLost(AlertTimeline whole, AlertTimeline restarted)
    {
        var shift = TimeSpan.FromMinutes(3) + (4 * whole.Step);
        Assert.All(
            whole.Firings.Where(page =>
                page.Severity is "page" or "critical"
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
                        (other.Alert, other.Labels) == (page.Alert, page.Labels)
                        && other.From <= page.From + shift
                        && other.To >= page.To - Thresholds.StatisticsRefreshDelay - (2 * whole.Step)
                    ),
                    $"\n{whole}became\n{restarted}"
                )
        );
    }

    /// <summary>Asserts that the same alerts fire after the restart, equally often and for about as long.</summary>
    private static void AssertSame(string name, AlertTimeline whole, AlertTimeline restarted)
    {
        if (NeedEarlierProbes.Contains(name))
        {
            AssertNoPageIsLost(whole, restarted);
            Assert.Empty(restarted.Alerts.Except(whole.Alerts));
            return;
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
                            <= firing.To
                                + late
                                + Rules.Shipped.All.First(rule => rule.Name == firing.Alert).KeepFiringFor
                                // A restarted exporter observes the progress of a repair for 15 minutes again.
                                + TimeSpan.FromMinutes(firing.Alert == "DiskBroken" ? 15 : 0)
                    )
                ),
            $"\n{whole}became\n{restarted}"
        );
    }
}
