namespace ClustermgrExporter.Scenarios.Dashboards;

/// <param name="Fault">The commands that begin the incident, separated by commas.</param>
/// <param name="EndMinute">When the command <paramref name="Fix"/> is given.</param>
/// <param name="Settings">As in incidents.txt.</param>
internal sealed record DashboardIncident(
    string Name,
    PageKind Page,
    string Fault,
    int EndMinute,
    string Fix,
    string Settings = ""
);

internal enum DashboardLayout
{
    Central,
    Twice,
    Sidecars,

    /// <summary>The sidecar of the first leader has stopped before the incident.</summary>
    StoppedSidecar,

    /// <summary>The first leader has never had a sidecar.</summary>
    MissingSidecar,
}

/// <summary>Plays one incident, and judges the panels before the fault, from one scrape after the page until the fix,
/// and after the recovery.</summary>
internal sealed class DashboardRun(DashboardIncident incident, DashboardLayout layout)
{
    private const string ClusterState = "cluster/What is broken/A",
        FleetState = "fleet/Clusters/K",
        AlertTable = "cluster/Firing alerts/A",
        AlertGraph = "fleet/Firing alerts/A",
        PageCount = "fleet/Clusters/A",
        TicketCount = "fleet/Clusters/B";

    /// <summary>These are compared with the firing alerts.</summary>
    public static readonly string[] QueriesOfAlerts =
    [
        ClusterState,
        FleetState,
        AlertTable,
        AlertGraph,
        PageCount,
        TicketCount,
    ];

    private static readonly TimeSpan Scrape = TimeSpan.FromSeconds(15),
        FaultAt = TimeSpan.FromSeconds(125);

    private readonly TimeSpan _fixAt = TimeSpan.FromMinutes(incident.EndMinute);

    /// <summary>Leaves time for heartbeats, a refresh of the statistics, and the end of the pages.</summary>
    private readonly TimeSpan _recoveredAt = TimeSpan.FromMinutes(incident.EndMinute + 8);
    private readonly List<Moment> _truth = [];

    private ExporterPlacement Placement =>
        layout switch
        {
            DashboardLayout.Central => ExporterPlacement.Central,
            DashboardLayout.Twice => ExporterPlacement.Twice,
            _ => ExporterPlacement.Sidecars,
        };

    public async Task<List<string>> FindMistakesAsync(CancellationToken ct)
    {
        var input = Play();
        var alerts = input.Evaluate(Matrix.Rules);
        Assert.Contains($"{incident.Page}", alerts.PageNames);
        var pagedAt = alerts.Pages.Min(page => page.From);
        Assert.InRange(pagedAt, FaultAt, _fixAt - (2 * Scrape));

        List<TimeSpan> times = [TimeSpan.FromMinutes(2), _recoveredAt];
        for (var at = pagedAt + Scrape; at < _fixAt; at += Sweep.Choose(2, 1) * Scrape)
        {
            times.Add(at);
        }
        var shown = await ShippedQueries.EvaluateAsync(input, times, ct);
        var mistakes =
            from at in times.Order()
            from mistake in TruePanel
                .All.SelectMany(panel =>
                    panel.Queries.SelectMany(query => Compare(panel, query, shown[(query, at)], at))
                )
                .Concat(CompareAlerts(query => shown[(query, at)], alerts, at))
            group (At: AlertTimeline.Clock(at), mistake.Text) by mistake.Query into same
            select $"{same.Key}, {same.First().At} to {same.Last().At}: {same.First().Text}";
        return [.. mistakes];
    }

    private InputSeries Play()
    {
        string[] steps =
        [
            "0:00 traffic 10",
            // Real exporters do not read their lists at the same moment.
            layout == DashboardLayout.Central
                ? ""
                : "0:20 exporter 2 restart",
            layout == DashboardLayout.StoppedSidecar ? "1:00 exporter 1 leave" : "",
            layout == DashboardLayout.MissingSidecar ? "0:00 exporter 1 leave" : "",
            .. incident.Fault.Split(", ").Select(command => $"{FaultAt.TotalSeconds} {command}"),
            $"{_fixAt.TotalSeconds} {incident.Fix}",
            .. Placement == ExporterPlacement.Sidecars && incident.Fault.Split(' ') is ["vanish", .. var hosts]
                ? hosts.Select(LoseSidecar)
                : [],
        ];
        var settings = $"refresh=300 version=V35 jobs=2 {incident.Settings}";
        var played = IncidentTable.Create([
            incident.Name,
            $"{_recoveredAt.TotalSeconds}",
            "",
            string.Join(';', steps),
            settings,
        ]);
        return IncidentRun.Play(
            played.WithDefaultIntervals() with
            {
                Script = played.Script + RecordTruth,
                DecidesTickets = true,
            },
            Placement
        );
    }

    private string LoseSidecar(string host) => $"{FaultAt.TotalSeconds}-{_fixAt.TotalSeconds} gone {host}";

    private void RecordTruth(IncidentRun run)
    {
        run.Watchers.ForEach(exporter => exporter.Metrics = ShippedQueries.Metrics);
        var cluster = new TrueCluster(run.Cluster);
        for (var second = 0; second <= _recoveredAt.TotalSeconds; second += 5)
        {
            var at = TimeSpan.FromSeconds(second);
            run.At($"{second + IncidentRun.ScrapeOffset.TotalSeconds}", () =>
            {
                cluster.Advance();
                _truth.Add(
                    new(
                        at,
                        cluster.HasQuorum,
                        TruePanel.All.ToDictionary(panel => panel, panel => panel.GetRows(cluster))
                    )
                );
            });
        }
    }

    /// <summary>A value may be as old as its source. But once the fault has paged, no value may be older than
    /// the fault.</summary>
    private IEnumerable<(string Query, string Text)> Compare(
        TruePanel panel,
        string query,
        IEnumerable<ShownRow> rows,
        TimeSpan at
    )
    {
        var recent = _truth
            .Where(moment => moment.At <= at && at - moment.At <= panel.Lag)
            .Where(moment => at < FaultAt || moment.At >= FaultAt)
            .Select(moment => moment.Rows[panel])
            .ToList();
        var truth = recent.SelectMany(all => all).ToLookup(row => row.Key);
        var shown = rows.ToLookup(
            row => string.Join(' ', panel.By.Where(row.Labels.ContainsKey).Select(label => row.Labels[label])),
            row => row.Value
        );
        foreach (var row in shown)
        {
            var (min, max) = (truth[row.Key].Min(one => (double?)one.Min), truth[row.Key].Max(one => (double?)one.Max));
            if (row.Count() > 1 || !(row.First() >= min && row.First() <= max))
            {
                yield return (query, $"{row.Key} shows {string.Join(" and ", row)}, and is truly {min} to {max}");
            }
        }
        foreach (
            var row in truth.Where(row =>
                row.Count(one => one.CanBeKnown) == recent.Count
                && !shown.Contains(row.Key)
                && !NeedsTheMissingSidecar(query, row.Key)
            )
        )
        {
            yield return (query, $"{row.Key} is absent, and is truly {row.Last().Min}");
        }
    }

    /// <summary>The other sidecars tell only whether a member is up (A) and safe to restart (G). Only the leader
    /// knows the lag of any member (F).</summary>
    private bool NeedsTheMissingSidecar(string query, string row) =>
        layout is DashboardLayout.StoppedSidecar or DashboardLayout.MissingSidecar
        && Regex.IsMatch(query, "^cluster/Members/[^AG]")
        && (row.StartsWith("10.0.0.1:", StringComparison.Ordinal) || query.EndsWith('F'));

    private IEnumerable<(string Query, string Text)> CompareAlerts(
        Func<string, IEnumerable<ShownRow>> shown,
        AlertTimeline alerts,
        TimeSpan at
    )
    {
        var firing = alerts.Of("prod").Firings.Where(alert => alert.From <= at && at <= alert.To).ToList();
        var pages = firing.Intersect(alerts.Pages).Count();
        // The graph shows the worst value of a step, which can begin with the previous scrape.
        var drawn = shown(AlertGraph).Sum(row => row.Value);
        var firedBefore = alerts.Of("prod").Firings.Count(alert => alert.From <= at && at - Scrape <= alert.To);
        (string Query, double Shown, int True)[] counts =
        [
            (PageCount, shown(PageCount).Single().Value, pages),
            (TicketCount, shown(TicketCount).Single().Value, firing.Count - pages),
            (AlertGraph, drawn, drawn == firedBefore ? Math.Max(firedBefore, firing.Count) : firing.Count),
            (AlertTable, shown(AlertTable).Count(row => row.Labels.ContainsKey("alertname")), firing.Count),
        ];
        foreach (var count in counts.Where(count => count.Shown != count.True))
        {
            yield return (count.Query, $"shows {count.Shown} of {count.True} alerts");
        }

        var isFaulty = at > FaultAt && at < _fixAt;
        var hasQuorum = _truth.Single(moment => moment.At == at).HasQuorum;
        foreach (var query in (string[])[ClusterState, FleetState])
        {
            var titles = string.Join("; ", shown(query).Select(row => row.Labels["title"]));
            var showsFault = shown(query).Max(row => row.Value) >= 1;
            if (showsFault != isFaulty || (hasQuorum && Regex.IsMatch(titles, "quorum|majority|leader")))
            {
                yield return (query, $"shows \"{titles}\"");
            }
        }
    }

    private sealed record Moment(TimeSpan At, bool HasQuorum, Dictionary<TruePanel, List<TrueRow>> Rows);
}
