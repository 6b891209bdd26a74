namespace ClustermgrExporter.EndToEnd;

/// <summary>Runs the demo command, which is the first command in the README, as a new user would.</summary>
public sealed partial class DemoTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DemoReportsThreeMembersUpAndOneLeader()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);

        var page = await demo.ScrapeUntilAsync(
            "three members are up",
            page => page.All("clustermgr_up").Count(up => up.Text == "1") == 3,
            Ct
        );

        Assert.Equal(3, page.All("clustermgr_up").Count());
        Assert.Single(page.All("clustermgr_raft_state", "state=leader"), state => state.Text == "1");
    }

    [Fact]
    public async Task EveryUrlThatTheDemoPrintsResponds()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo", "--clusters=2", "--scenario=disk-broken"], Ct);
        using var http = new HttpClient { Timeout = ExporterProcess.Patience };
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "the guide is printed",
            _ => Task.FromResult(demo.Child.Output.Contains("Ctrl-C")),
            () => demo.Child,
            Ct
        );

        var urls = Url().Matches(demo.Child.Output).Select(match => match.Value).Distinct().ToList();

        Assert.True(urls.Count >= 2 + 6, $"too few URLs: {demo.Child}");
        foreach (var url in urls)
        {
            // The demo prints member URLs without a path, so request /stat from them.
            var uri = new Uri(url);
            var isMember = uri.Authority != demo.Metrics.Authority && uri.AbsolutePath == "/";
            using var answer = await http.GetAsync(isMember ? new Uri(uri, "/stat") : uri, Ct);
            Assert.True(answer.IsSuccessStatusCode, $"{url} answers {answer.StatusCode}");
        }
    }

    [Fact]
    public async Task CommandSuggestedByTheDemoRunsSuccessfully()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);
        await demo.Child.TypeAsync("switch balance Enable", Ct);
        using var http = new HttpClient { Timeout = ExporterProcess.Patience };
        var step = "";
        await Eventually.HoldsAsync(
            ExporterProcess.Patience,
            "the next step is shown",
            async ct =>
            {
                step = NextStep()
                    .Match(await http.GetStringAsync(new Uri(demo.Metrics, "/api/v1/clusters"), ct))
                    .Groups[1]
                    .Value;
                return step.Length > 0;
            },
            () => demo.Child,
            Ct
        );

        var (exit, output, error) = await ExporterProcess.RunAsync(step.Split(' '), Ct);

        Assert.Equal((0, ""), (exit, error));
        Assert.Contains("balance", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DemoLeaderIsDownAfterTheKillCommandAndUpAfterStart()
    {
        await using var demo = await ExporterProcess.StartAsync(["demo"], Ct);
        var healthy = await demo.ScrapeUntilAsync(
            "a leader is known",
            page => page.All("clustermgr_raft_state", "state=leader").Any(state => state.Text == "1"),
            Ct
        );
        var leader = healthy
            .All("clustermgr_raft_state", "state=leader")
            .Single(state => state.Text == "1")
            .Label("member");

        await demo.Child.TypeAsync("kill leader", Ct);
        var broken = await demo.ScrapeUntilAsync(
            "the leader is down",
            page => page.All("clustermgr_up", $"member={leader}").Any(up => up.Text == "0"),
            Ct
        );

        Assert.Equal(2, broken.All("clustermgr_up").Count(up => up.Text == "1"));
        var killed = Killed().Match(demo.Child.Output);
        Assert.True(killed.Success, $"no answer to the line: {demo.Child}");

        await demo.Child.TypeAsync($"start {killed.Groups[1].Value}", Ct);
        // A restarted member listens only once it knows a leader, and the election may take up to 21 s.
        await demo.ScrapeUntilAsync(
            "it is up again",
            page => page.All("clustermgr_up", $"member={leader}").Any(up => up.Text == "1"),
            Ct
        );
    }

    [Theory]
    [InlineData(
        "--clusters=2 --scenario=healthy --scenario=healthy --scenario=healthy",
        "--clusters=2 is fewer than the 3 scenarios; leave it out, or a scenario\n"
    )]
    [InlineData("--clusters=0", "--clusters is \"0\"; write a number from 1 to 1000\n")]
    [InlineData("--members=1 --scenario=follower-hung", "--scenario=follower-hung needs --members=2 or more\n")]
    [InlineData("--members=many", "--members is \"many\"; write a number from 1 to 9\n")]
    [InlineData(
        "--clustermgr.url=http://127.0.0.1:1",
        "--clustermgr.url cannot be used here: the clusters are simulated\n"
    )]
    [InlineData(
        "--clustermgr.poll-interval=1s",
        "--clustermgr.poll-interval cannot be used here: the clusters are simulated\n"
    )]
    [InlineData("--config.check", "--config.check cannot be used here: the clusters are simulated\n")]
    [InlineData("--shard=0", "--shard cannot be used here: the clusters are simulated\n")]
    public async Task DemoRejectsInvalidFlagsWithAnExplanation(string flags, string expected)
    {
        var (exit, _, error) = await ExporterProcess.RunAsync(["demo", .. flags.Split(' ')], Ct);

        Assert.Equal((2, expected), (exit, error));
    }

    [GeneratedRegex(@"http://[^\s|]+")]
    private static partial Regex Url();

    [GeneratedRegex("\"clustermgr-exporter (task list [^\"]+)\"")]
    private static partial Regex NextStep();

    [GeneratedRegex(@"^done: member (\d+)$", RegexOptions.Multiline)]
    private static partial Regex Killed();
}
