namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Over 30 days, one step of a graph is about half an hour. A fault inside a step must still show.</summary>
public sealed class LongRangeTests
{
    private static readonly Dictionary<string, string> Graphs = (
        from name in (string[])["cluster", "fleet", "exporter"]
        from panel in Dashboard.Load(GoldenFile.GetRepositoryRoot(), name).Panels
        where Dashboard.Text(panel, "type") is "timeseries" or "state-timeline"
        from query in Dashboard.QueriesOf(panel)
        select ($"{name}/{query.Panel}/{query.RefId}", query.Expression)
    ).ToDictionary();

    /// <summary>At 30 days, a subquery is slow in Prometheus, and VictoriaMetrics rejects it.</summary>
    [Fact]
    public void NoGraphHasASubquery() =>
        Assert.DoesNotContain(Graphs, graph => Regex.IsMatch(graph.Value, @"\[[^\]]*:[^\]]*\]"));

    [Fact]
    public async Task FaultsThatEndedWithinAStepAreShown()
    {
        const string Steps =
            "2:00 volume 3 broken; 6:00 volume 3 normal; 2:00 kill 3; 7:00 start 3; "
            + "2:00 switch balance false; 4:00 switch balance true";
        var queries = Graphs
            .Where(graph => !graph.Key.StartsWith("exporter", StringComparison.Ordinal))
            .ToDictionary(graph => graph.Key, graph => ShippedQueries.Interpolate(graph.Value, step: "30m"));
        var incident = IncidentTable.Create(["step", "12:00", "", Steps]);
        var input = IncidentRun.Play(
            incident with
            {
                Script = incident.Script + (run => run.Watchers[0].Metrics = ShippedQueries.FindMetrics(queries)),
            }
        );
        var at = TimeSpan.FromMinutes(12);

        var shown = await ShippedQueries.EvaluateAsync(queries, input, [at], TestContext.Current.CancellationToken);

        Assert.Equal(3, Find("cluster/Units the worst volume can lose/A"));
        Assert.InRange(Find("cluster/Unusable disks/A", "broken"), 1, 3);
        Assert.Equal(0, Find("cluster/Members over time/A", "10.0.0.3:9998"));
        Assert.Equal(2, Find("cluster/Members over time/A", "10.0.0.2:9998"));
        Assert.Equal(0, Find("cluster/Peers as the leader sees them/A", "3"));
        Assert.Equal(2, Find("cluster/Background tasks/A", "balance"));
        Assert.Equal(1, Find("cluster/Background tasks/A", "disk_repair"));
        Assert.Equal(3, Find("fleet/Firing alerts/A", "critical"));

        double Find(string graph, string? label = null) =>
            shown[(graph, at)].Single(row => label is null || row.Labels.ContainsValue(label)).Value;
    }

    [Theory]
    [InlineData("30m", 5, 7)]
    [InlineData("5s", 4, 1, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task FaultsAtDifferentTimesOfAStepAreNotAddedUp(string step, int disks, int volumes)
    {
        var input = Record(minute =>
            [
                Sample("disks", "idc=z0,state=silent", minute == 2 ? 5 : 2),
                Sample("disks", "idc=z1,state=silent", minute == 4 ? 5 : 2),
                Sample("volumes_degraded", $"missing={(minute < 5 ? 2 : 1)}", minute < 9 ? 7 : 1),
            ]
        );

        Assert.Equal(disks, await EvaluateAsync("cluster/Unusable disks/A", step, input));
        Assert.Equal(volumes, await EvaluateAsync("cluster/Degraded volumes/A", step, input));
    }

    /// <summary>Sidecar b cannot reach member a for some minutes. Either the host of a is down with its sidecar, or b
    /// is partitioned.</summary>
    [Theory]
    [InlineData(true, 6, "30m", 0)]
    [InlineData(true, 6, "1m", 2, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(true, 11, "5s", 0, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(false, 6, "30m", 2)]
    [InlineData(false, 11, "5s", 2, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task OtherSidecarsShowAMemberAsDownOnlyWhileItsOwnIsGone(
        bool isGone,
        int until,
        string step,
        int state
    )
    {
        var input = Record(minute =>
        {
            List<KeyValuePair<string, string>> samples = [Sample("up", "instance=b,member=b", 1)];
            var isUnreachable = minute >= 2 && minute < until;
            if (isUnreachable)
            {
                samples.Add(Sample("other_member_up", "instance=b,member=a", 0));
            }
            if (!(isUnreachable && isGone))
            {
                samples.Add(Sample("up", "instance=a,member=a", 1));
                samples.Add(Sample("raft_state", "instance=a,member=a,state=follower", 1));
            }
            return samples;
        });

        Assert.Equal(state, await EvaluateAsync("cluster/Members over time/A", step, input));
    }

    /// <summary>Two central exporters, with a character for each minute: the member is up (1) or down (0) for that
    /// exporter, or the exporter does not run.</summary>
    [Theory]
    [InlineData("11111111---", "--------001", "10m", 0)] // a pod is replaced before the fault
    [InlineData("100--------", "---11111111", "10m", 0, Traits = [Tier.Name, Tier.Sweeps])] // or after it
    [InlineData("1111---1111", "11110001111", "10m", 0)] // one exporter shares the member's host
    [InlineData("11111111111", "11110001111", "10m", 2)] // one exporter is partitioned
    [InlineData("11111111111", "00000000000", "5s", 2, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("11111------", "-----111111", "10m", 2, Traits = [Tier.Name, Tier.Sweeps])]
    public async Task OnlyAnExporterThatRanThroughoutAStepHidesAMemberThatAnotherSawDown(
        string first,
        string second,
        string step,
        int state
    )
    {
        var input = Record(minute => [.. Report("a", first[minute]), .. Report("b", second[minute])]);

        Assert.Equal(state, await EvaluateAsync("cluster/Members over time/A", step, input));

        static KeyValuePair<string, string>[] Report(string exporter, char seen) =>
            seen switch
            {
                '1' =>
                [
                    Sample("up", $"instance={exporter},member=m", 1),
                    Sample("raft_state", $"instance={exporter},member=m,state=follower", 1),
                ],
                '0' => [Sample("up", $"instance={exporter},member=m", 0)],
                _ => [],
            };
    }

    [Fact]
    public async Task ALeaderThatDiedWithinAStepIsShownAsAPeerWithoutContact()
    {
        var input = Record(minute =>
            [
                Sample(
                    "raft_peer_active",
                    $"instance={(minute < 2 ? "old" : "new")},peer=1",
                    minute is >= 2 and < 6 ? 0 : 1
                ),
            ]
        );

        Assert.Equal(0, await EvaluateAsync("cluster/Peers as the leader sees them/A", "30m", input));
    }

    private static KeyValuePair<string, string> Sample(string metric, string labels, int value) =>
        new($"clustermgr_{metric}{{cluster=\"prod\",{Regex.Replace(labels, @"=(\w+)", "=\"$1\"")}}}", $"{value}");

    /// <summary>Scrapes every 15 s for ten minutes.</summary>
    private static InputSeries Record(Func<int, IEnumerable<KeyValuePair<string, string>>> getSamplesOfMinute)
    {
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        for (var scrape = 0; scrape <= 40; scrape++)
        {
            input.Add(getSamplesOfMinute(scrape / 4));
        }
        return input;
    }

    /// <summary>Returns the only value of a graph 10 s after the last scrape.</summary>
    private static async Task<double> EvaluateAsync(string graph, string step, InputSeries input)
    {
        var at = TimeSpan.FromSeconds(610);
        var shown = await ShippedQueries.EvaluateAsync(
            new() { [graph] = ShippedQueries.Interpolate(Graphs[graph], step) },
            input,
            [at],
            TestContext.Current.CancellationToken
        );
        return Assert.Single(shown[(graph, at)]).Value;
    }
}
