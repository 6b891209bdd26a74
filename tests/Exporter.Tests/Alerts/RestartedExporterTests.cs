using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>The exporter is restarted while alerts are pending, and while they fire: it forgets what it has seen, and
/// no alert may end or begin again for that.</summary>
public sealed class RestartedExporterTests
{
    /// <summary>Some of their alerts begin or end in time only by earlier readings: see Limits in deploy.md.</summary>
    private static readonly ImmutableArray<string> NeedEarlierProbes =
    [
        "a-nearly-empty-disk-returns-io-errors",
        "a-power-cut",
        "a-power-cut-beside-a-canary",
        "the-schedulers-vanish-with-two-members",
        "an-exporter-restarts-while-all-idcs-are-dark",
        "an-exporter-restarts-while-an-idc-is-dark",
        "an-idc-is-dark-and-another-one-seems-so",
        "all-proxies-die-and-the-exporter-restarts",
        "a-proxy-hangs",
        "blobnodes-accept-no-connections",
        "the-scheduler-that-leads-hangs",
        "the-scheduler-that-leads-dies-and-then-the-other",
    ];

    /// <summary>An incident with one alert has the same restarts in both tests.</summary>
    private static readonly ConcurrentDictionary<string, InputSeries> Played = new();

    public static TheoryData<string> Watched =>
        Incidents.SelectSample(incident =>
            incident is { Watching: ExporterPlacement.Central, Also: null, Raises.Length: > 0 }
        );

    public static TheoryData<string> Direct =>
        [.. Watched.Select(row => row.Data).Intersect(MatrixTests.Direct.Select(row => row.Data))];

    [Theory]
    [MemberData(nameof(Watched))]
    public void PrometheusRaisesTheSame(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);

        var restarted = Restarted(incident, whole).Beside(Matrix.Well(incident)).Evaluate(Matrix.Rules);

        AssertSame(name, whole, restarted);
    }

    /// <summary>The exporter evaluates the rules itself, and keeps alerts in its state file.</summary>
    [Theory]
    [MemberData(nameof(Direct))]
    public void TheExporterItselfRaisesTheSame(string name)
    {
        var incident = Incidents.Named(name);
        var whole = Matrix.Timeline(incident);
        foreach (var alert in whole.Alerts)
        {
            // RepairQueueGrows compares with the hour before: restarted in that hour, the exporter has to see it anew.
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
            _ => IncidentRun.Play(incident with { Tell = Tell })
        );

        void Tell(IncidentRun story)
        {
            incident.Tell(story);
            foreach (var at in restarts)
            {
                story.At($"{at.TotalSeconds}", () => story.Watchers.ForEach(watcher => watcher.Restart()));
            }
        }
    }

    /// <summary>In the middle of the time that an alert waits, and of the time that it fires. Not before
    /// ClientsCannotRead fires: a canary that starts anew while writes fail has nothing to read.</summary>
    private static IEnumerable<TimeSpan> GetRestarts(AlertIncident incident, AlertTimeline alerts) =>
        alerts
            .Firings.SelectMany(firing =>
                (TimeSpan[])
                    [
                        firing.From - (Rules.Shipped.All.First(rule => rule.Name == firing.Alert).For / 2),
                        firing.From + ((firing.To - firing.From) / 2),
                    ]
            )
            .Where(at =>
                at > TimeSpan.Zero
                && !Matrix
                    .Timeline(incident)
                    .Firings.Any(firing => firing.Alert == "ClientsCannotRead" && firing.From >= at)
            )
            .Distinct();

    /// <summary>No alert is invented, and the first page waits at most for the heartbeat of a proxy to
    /// expire.</summary>
    private static void AssertStillPages(AlertTimeline whole, AlertTimeline restarted)
    {
        Assert.True(
            !restarted.Alerts.Except(whole.Alerts).Any()
                && GetFirstPage(restarted) <= GetFirstPage(whole) + TimeSpan.FromMinutes(4),
            $"\n{whole}became\n{restarted}"
        );

        static TimeSpan? GetFirstPage(AlertTimeline alerts) =>
            alerts.Firings.Where(firing => firing.Severity == "page").Min(firing => (TimeSpan?)firing.From);
    }

    /// <summary>The same alerts, each as often as before and about as long.</summary>
    private static void AssertSame(string name, AlertTimeline whole, AlertTimeline restarted)
    {
        if (NeedEarlierProbes.Contains(name))
        {
            AssertStillPages(whole, restarted);
            return;
        }
        // What is read every five minutes is read at other times after a restart.
        var late = whole.Step + TimeSpan.FromMinutes(5);
        Assert.True(
            whole.Firings.Length == restarted.Firings.Length
                && whole.Firings.All(firing =>
                    restarted.Firings.Any(other =>
                        (other.Alert, other.Labels) == (firing.Alert, firing.Labels)
                        && other.From <= firing.From + (4 * whole.Step)
                        && other.To >= firing.To - whole.Step
                        // keep_firing_for may begin anew.
                        && other.To
                            <= firing.To
                                + late
                                + Rules.Shipped.All.First(rule => rule.Name == firing.Alert).KeepFiringFor
                    )
                ),
            $"\n{whole}became\n{restarted}"
        );
    }
}
