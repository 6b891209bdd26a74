using Element = (System.Collections.Immutable.ImmutableDictionary<string, string> Labels, double Value);

namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Sends every dashboard query, as Grafana would, to a real Prometheus that scrapes real exporters of healthy
/// and broken clusters.</summary>
public sealed class DashboardTests(DashboardClusters clusters) : IClassFixture<DashboardClusters>
{
    private static readonly ImmutableDictionary<string, Dashboard> Dashboards = Dashboard.Names.ToImmutableDictionary(
        name => name,
        name => Dashboard.Load(ProgramUnderTest.Repository, name)
    );

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public static TheoryData<string, string> Panels
    {
        get
        {
            var data = new TheoryData<string, string>();
            foreach (var (name, dashboard) in Dashboards)
            {
                foreach (var title in dashboard.Queries.Select(query => query.Panel).Distinct())
                {
                    data.Add(name, title);
                }
            }
            return data;
        }
    }

    public static TheoryData<string> Shipped => [.. Dashboard.Names];

    [Theory]
    [MemberData(nameof(Panels))]
    public async Task PanelQueriesReturnTheExpectedValues(string dashboard, string panel)
    {
        ExternalTool.Require("prometheus");
        var facts = FactsOf(dashboard).Where(fact => fact.Panel == panel).ToList();
        var queries = Dashboards[dashboard]
            .Queries.Where(query => query.Panel == panel)
            .ToDictionary(query => query.RefId);

        // Every query of the panel needs at least one expected value; otherwise the query is untested.
        Assert.Equal(
            queries.Keys.Order(),
            facts.Where(fact => !fact.Absent).Select(fact => fact.RefId).Distinct().Order()
        );
        foreach (var fact in facts)
        {
            await HoldsAsync(dashboard, queries[fact.RefId], fact);
        }
    }

    [Theory]
    [MemberData(nameof(Shipped))]
    public void EveryExpectedValueRefersToAnExistingPanelQuery(string dashboard)
    {
        ExternalTool.Require("prometheus");

        Assert.Empty(
            FactsOf(dashboard)
                .Select(fact => (fact.Panel, fact.RefId))
                .Except(Dashboards[dashboard].Queries.Select(query => (query.Panel, query.RefId)))
        );
    }

    [Theory]
    [MemberData(nameof(Shipped))]
    public async Task EveryDashboardQueryRunsWithoutErrorForEveryCluster(string name)
    {
        ExternalTool.Require("prometheus");

        foreach (var cluster in DashboardClusters.Names)
        {
            foreach (var query in Dashboards[name].Queries)
            {
                await RunQueryAsync(Chosen(name, cluster), query);
            }
        }
    }

    [Theory]
    [MemberData(nameof(Shipped))]
    public async Task AStoreOfTwoReplicasShowsTheFiguresOfOne(string name)
    {
        ExternalTool.Require("prometheus");
        var (dashboard, facts) = (Dashboards[name], FactsOf(name).Where(fact => !fact.Absent).ToList());
        var ofPanels = dashboard.Queries.Select(query =>
            Chosen(name, facts.First(fact => (fact.Panel, fact.RefId) == (query.Panel, query.RefId)).Cluster)
                .Of(query.Expression)
        );
        var ofAlerts = dashboard
            .Annotations.Select(annotation => Dashboard.Text(annotation["target"], "expr"))
            .Where(query => query.Contains("ALERTS", StringComparison.Ordinal))
            .Select(Chosen(name, DashboardClusters.RepairOff).Of);

        foreach (var query in ofPanels.Concat(ofAlerts))
        {
            var (one, pair) = ("", "");
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                query,
                async stop =>
                {
                    // Compare at a time that the store has reached: on a busy machine, it lags by minutes.
                    var reached = await clusters.Store.ValueAsync(
                        "min(max by (prometheus_replica) (timestamp(up)))",
                        stop
                    );
                    var at = (long)(reached ?? 0) - 4;
                    one = await ShowAtAsync(clusters.Prometheus, query, at, stop);
                    pair = await ShowAtAsync(clusters.Store, query, at, stop);
                    return one.Length > 0 && one == pair;
                },
                () => $"one replica:\n{one}\ntwo replicas:\n{pair}",
                Ct
            );
        }
    }

    [Theory]
    [MemberData(nameof(Shipped))]
    public async Task EveryDashboardVariableListsTheExpectedValues(string name)
    {
        ExternalTool.Require("prometheus");
        var dashboard = Dashboards[name];
        foreach (var variable in dashboard.QueryVariables.Where(variable => Dashboard.Text(variable, "name") != "url"))
        {
            string[] expected = Dashboard.Text(variable, "name") switch
            {
                "cluster" => [.. DashboardClusters.Names],
                "idc" => ["z0", "z1", "z2"],

                "member" when name == "cluster" => [.. clusters.Members(DashboardClusters.Healthy)],
                "member" => [.. DashboardClusters.Names.SelectMany(cluster => clusters.Members(cluster))],
                var other => throw new InvalidOperationException($"no expected values for {other}"),
            };
            // Translate Grafana's label_values(SELECTOR, LABEL) into a request to the label values API.
            var query = Chosen(name, DashboardClusters.Healthy).Of(Dashboard.Text(variable["query"], "query"));
            var selector = query["label_values(".Length..query.LastIndexOf(',')];
            var label = query[(query.LastIndexOf(',') + 2)..^1];
            IEnumerable<string> seen = [];
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                query,
                async stop =>
                {
                    var answer = await clusters.Prometheus.GetAsync(
                        $"/api/v1/label/{label}/values?match[]={Uri.EscapeDataString(selector)}&{Times()}",
                        stop
                    );
                    seen = answer["data"]!.AsArray().Select(value => value!.GetValue<string>());
                    return seen.Order(StringComparer.Ordinal).SequenceEqual(expected.Order(StringComparer.Ordinal));
                },
                () => $"{string.Join(", ", seen)}, not {string.Join(", ", expected)}",
                Ct
            );
        }
    }

    [Theory]
    [InlineData("fleet", "Clusters", "F", "cluster", DashboardClusters.Healthy, DashboardClusters.Blind)]
    [InlineData("cluster", "Disks by IDC", "A", "idc", "z1")]
    [InlineData("cluster", "Term and elections", "A", "member")]
    public async Task PanelShowsOnlyTheSelectedVariableValues(
        string name,
        string panel,
        string refId,
        string variable,
        params string[] values
    )
    {
        ExternalTool.Require("prometheus");
        // Select real member names: their dots test that values are escaped in regular expressions.
        if (variable == "member")
        {
            values =
            [
                clusters.Member(DashboardClusters.Hung, clusters.Leader(DashboardClusters.Hung)),
                clusters.Follower(DashboardClusters.Hung, DashboardClusters.First + 1),
            ];
        }
        var chosen = Chosen(name, DashboardClusters.Hung);
        chosen = chosen with { Chosen = chosen.Chosen.SetItem(variable, [.. values]) };
        var query = Dashboards[name]
            .Queries.Single(panelQuery => panelQuery.Panel == panel && panelQuery.RefId == refId);

        IReadOnlyList<Element> seen = [];
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            $"{panel} of {string.Join(", ", values)} alone",
            async _ =>
                (seen = await RunQueryAsync(chosen, query))
                    .Select(element => element.Labels[variable])
                    .Order()
                    .SequenceEqual(values.Order()),
            () => $"{chosen.Of(query.Expression)}\n{Show(seen)}",
            Ct
        );
    }

    /// <param name="url">Null for the URL that the exporter reports.</param>
    [Theory]
    [InlineData("cluster", "", null)]
    [InlineData("fleet", "", null)]
    [InlineData("cluster", "host:8080", "http://host:8080")]
    [InlineData("fleet", "https://example.com/clustermgr/", "https://example.com/clustermgr")]
    public async Task LinksLeadToTheExternalUrlUnlessAnotherIsTyped(string name, string typed, string? url)
    {
        ExternalTool.Require("prometheus");
        var chosen = Chosen(name, DashboardClusters.Healthy);
        chosen = chosen with { Chosen = chosen.Chosen.Add("exporter", [typed]) };
        var query = Dashboard.Text(Dashboards[name].Variables.Last()["query"], "query")["query_result".Length..];
        var reported = await RunQueryAsync(
            chosen,
            new("", "", "last_over_time(clustermgr_exporter_url_info[1h])", true)
        );

        var links = await RunQueryAsync(chosen, new("", "", query, true));

        Assert.Contains(links[0].Labels["url"], reported.Select(exporter => url ?? exporter.Labels["url"]));
    }

    [Fact]
    public async Task DashboardsAnnotateAlertsAndLeaderChanges()
    {
        ExternalTool.Require("prometheus");
        foreach (
            var (dashboard, annotation, cluster, label) in ((string, string, string, (string, string)[])[])
                [
                    ("cluster", "Pages", DashboardClusters.RepairOff, [("alertname", "ClustermgrRepairBlocked")]),
                    ("cluster", "Leader changes", DashboardClusters.Elected, []),
                    (
                        "fleet",
                        "Pages",
                        DashboardClusters.RepairOff,
                        [("alertname", "ClustermgrRepairBlocked"), ("cluster", DashboardClusters.RepairOff)]
                    ),
                    ("fleet", "Leader changes", DashboardClusters.Elected, [("cluster", DashboardClusters.Elected)]),
                    (
                        "exporter",
                        "Alerts",
                        DashboardClusters.Drifting,
                        [("ticket", "SchemaDrift"), ("cluster", DashboardClusters.Drifting)]
                    ),
                    ("exporter", "Leader changes", DashboardClusters.Elected, [("cluster", DashboardClusters.Elected)]),
                ]
        )
        {
            var query = Dashboards[dashboard]
                .Annotations.Single(definition => Dashboard.Text(definition, "name") == annotation)["target"]![
                "expr"
            ]!.GetValue<string>();
            IReadOnlyList<Element> seen = [];
            await Eventually.HoldsAsync(
                ExporterProcess.Patience,
                $"{dashboard}: {annotation} of {cluster}",
                async stop =>
                {
                    clusters.Elect();
                    seen = await QuerySinceStartAsync(Chosen(dashboard, cluster).Of(query), stop);
                    return seen.Any(element => Has(element, label));
                },
                () => Show(seen),
                Ct,
                between: TimeSpan.FromSeconds(1)
            );
        }
    }

    [Fact]
    public async Task PanelCheckFailsWhenAMetricOrLabelIsRenamed()
    {
        ExternalTool.Require("prometheus");
        var tile = Dashboards["cluster"].Queries.Single(query => query.Panel == "Leader");
        // The tile's fallbacks would make up for a renamed metric.
        var leader = tile with { Expression = tile.Expression.Split("\nor ")[0] };
        var fact = FactsOf("cluster").First(expected => expected.Panel == "Leader");
        await HoldsAsync("cluster", leader, fact);

        foreach (
            var (right, wrong) in ((string, string)[])
                [
                    ("clustermgr_raft_term", "clustermgr_raft_terms"),
                    ("state=\"leader\"", "state=\"leading\""),
                    ("ignoring (state)", "ignoring (role)"),
                ]
        )
        {
            var renamed = leader with
            {
                Expression = leader.Expression.Replace(right, wrong, StringComparison.Ordinal),
            };
            Assert.NotEqual(leader, renamed);
            Assert.False(Holds(fact, await RunQueryAsync(Chosen("cluster", fact.Cluster), renamed)), wrong);
        }
    }

    private IReadOnlyList<Fact> FactsOf(string dashboard) =>
        dashboard switch
        {
            "fleet" => FleetFacts.Of().All,
            "cluster" => ClusterDashboardFacts.Of(clusters).All,
            _ => ExporterFacts.Of(clusters).All,
        };

    /// <summary>The variable values for a query: the given cluster on the Cluster dashboard, and all clusters on the
    /// others.</summary>
    private static Interpolation Chosen(string dashboard, string cluster) =>
        new(
            Dashboards[dashboard],
            DashboardClusters.Range,
            DashboardClusters.ScrapeInterval,
            dashboard == "cluster"
                ? ImmutableDictionary<string, ImmutableArray<string>>.Empty.Add("cluster", [cluster])
                : ImmutableDictionary<string, ImmutableArray<string>>.Empty
        );

    private async Task HoldsAsync(string dashboard, PanelQuery query, Fact fact)
    {
        IReadOnlyList<Element> seen = [];
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            fact.ToString(),
            async _ => Holds(fact, seen = await RunQueryAsync(Chosen(dashboard, fact.Cluster), query)),
            () => $"{Chosen(dashboard, fact.Cluster).Of(query.Expression)}\n{Show(seen)}",
            Ct
        );
    }

    private static bool Holds(Fact fact, IReadOnlyList<Element> seen)
    {
        var meant = seen.Where(element => Has(element, fact.Labels)).ToList();
        return fact.Absent ? meant.Count == 0 : meant is [var (_, value)] && value >= fact.Least && value <= fact.Most;
    }

    private static bool Has(Element element, IEnumerable<(string Name, string Value)> labels) =>
        labels.All(label => element.Labels.GetValueOrDefault(label.Name) == label.Value);

    /// <summary>Runs a panel's query and returns its current values; for a range query, the samples at the end of the
    /// range.</summary>
    private async Task<IReadOnlyList<Element>> RunQueryAsync(Interpolation chosen, PanelQuery query)
    {
        var expression = chosen.Of(query.Expression);
        if (query.Instant)
        {
            return
            [
                .. (await clusters.Prometheus.QueryAsync(expression, Ct)).Select(element =>
                    (Labels(element.Labels), element.Value)
                ),
            ];
        }
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        return
        [
            .. (await RangeAsync(expression, now - (long)chosen.Range.TotalSeconds, now, Ct))
                .Where(series => series.Values[^1].At == now)
                .Select(series => (series.Labels, series.Values[^1].Value)),
        ];
    }

    /// <summary>Returns every series that the expression has yielded since Prometheus started, with its last
    /// value.</summary>
    private async Task<IReadOnlyList<Element>> QuerySinceStartAsync(string expression, CancellationToken ct) =>
        [
            .. (
                await RangeAsync(
                    expression,
                    clusters.Started.ToUnixTimeSeconds(),
                    TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(),
                    ct
                )
            ).Select(series => (series.Labels, series.Values[^1].Value)),
        ];

    private async Task<
        IEnumerable<(ImmutableDictionary<string, string> Labels, (double At, double Value)[] Values)>
    > RangeAsync(string expression, long from, long to, CancellationToken ct)
    {
        var answer = await clusters.Prometheus.GetAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"/api/v1/query_range?query={Uri.EscapeDataString(expression)}&start={from}&end={to}&step=1"
            ),
            ct
        );
        return answer["data"]!["result"]!
            .AsArray()
            .Select(series =>
                (
                    Labels(series!["metric"]!.AsObject()),
                    series["values"]!
                        .AsArray()
                        .Select(value =>
                            (
                                value![0]!.GetValue<double>(),
                                double.Parse(value[1]!.GetValue<string>(), CultureInfo.InvariantCulture)
                            )
                        )
                        .ToArray()
                )
            );
    }

    /// <summary>Rounds the values, because the order of a sum can differ.</summary>
    private static async Task<string> ShowAtAsync(PrometheusProcess source, string query, long at, CancellationToken ct)
    {
        var answer = await source.GetAsync($"/api/v1/query?time={at}&query={Uri.EscapeDataString(query)}", ct);
        var lines =
            from series in answer["data"]!["result"]!.AsArray()
            let value = float.Parse($"{series["value"]![1]}", CultureInfo.InvariantCulture)
            select $"{series["metric"]!.ToJsonString()} {value}";
        return string.Join('\n', lines.Order(StringComparer.Ordinal));
    }

    private string Times() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"start={clusters.Started.ToUnixTimeSeconds()}&end={TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}"
        );

    private static ImmutableDictionary<string, string> Labels(JsonObject labels) =>
        labels.ToImmutableDictionary(label => label.Key, label => label.Value!.GetValue<string>());

    private static string Show(IEnumerable<Element> seen) =>
        string.Join(
            '\n',
            seen.Select(element =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{{{string.Join(',', element.Labels.Select(label => $"{label.Key}={label.Value}"))}}} "
                            + $"{element.Value}"
                    )
                )
                .DefaultIfEmpty("nothing")
        );
}
