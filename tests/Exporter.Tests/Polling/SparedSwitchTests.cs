namespace ClustermgrExporter.Tests.Polling;

/// <summary>Reading a task switch costs the cluster a quorum read, so switches that the scheduler reports as enabled
/// are read less often.</summary>
public sealed class SparedSwitchTests : IDisposable
{
    /// <summary>The switches that the scheduler reports.</summary>
    private static readonly string[] ReportedSwitches =
    [
        "disk_repair",
        "balance",
        "disk_drop",
        "blob_delete",
        "shard_repair",
        "volume_inspect",
    ];

    private readonly ManualClock _clock = new();
    private readonly SimulatedCluster _cluster;
    private readonly List<string> _read = [];
    private string? _schedulerResponse;
    private string? _failingKey;

    public SparedSwitchTests()
    {
        _cluster = new SimulatedCluster(new SimulatorOptions { SchedulersRun = true }, _clock);
        foreach (var key in ReportedSwitches)
        {
            Assert.True(_cluster.SetSwitch(key, "true"));
        }
    }

    public void Dispose() => _cluster.Dispose();

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void SwitchesEnabledInTheSchedulerAreReadEveryFiveMinutesAndOthersEveryRound()
    {
        var polled = Polled();
        polled.Run(60);
        _read.Clear();
        Watch(polled, 3600, () =>
            Assert.All(ReportedSwitches, key => Assert.Equal(SwitchState.Enabled, State(polled, key)))
        );
        foreach (var key in TaskSwitches.Keys)
        {
            var reads = _read.Count(read => read == key);
            if (ReportedSwitches.Contains(key))
            {
                Assert.InRange(reads, 10, 13);
            }
            else if (key is TaskSwitches.Misspelled or "shard_node_slice_repair")
            {
                Assert.Equal(1, reads); // not set: clustermgr logs an error for each such read
            }
            else
            {
                Assert.InRange(reads, 118, 121);
            }
        }
    }

    [Theory]
    [InlineData("false", SwitchState.Disabled)]
    [InlineData("Enable", SwitchState.Ineffective, Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(null, SwitchState.Unset, Traits = [Tier.Name, Tier.Sweeps])]
    public void DisabledSwitchIsDetectedSoonAfterTheSchedulerReportsIt(string? value, SwitchState state)
    {
        var polled = Polled();
        polled.Run(123);
        Assert.True(_cluster.SetSwitch("balance", value));
        // The scheduler sees the change within 15 s and is polled every 30 s. The switch is then read at the next 5 s
        // tick.
        polled.Run(52);
        Assert.Equal(state, State(polled, "balance"));
        _read.Clear();
        polled.Run(600);
        // A disabled switch is read every round; an unset switch is read once an hour.
        var reads = _read.Count(read => read == "balance");
        Assert.True(value is null ? reads == 0 : reads is >= 19 and <= 22, $"{reads}");
        Assert.Equal(state, State(polled, "balance"));

        Assert.True(_cluster.SetSwitch("balance", "true"));
        polled.Run(52);
        Assert.Equal(SwitchState.Enabled, State(polled, "balance"));
    }

    [Fact]
    public void SwitchConditionShowsItsLastConfirmationTimeWhenReadsFail()
    {
        _cluster.SetSwitch("balance", "Enable");
        var polled = Polled();
        polled.Run(123);
        Assert.Contains("task=\"balance\",disk_id=\"\",title=\"The value of balance is stored, ", polled.Page, default);

        _cluster.Kill(_cluster.Followers[0]);
        _cluster.Kill(_cluster.Followers[0]);
        polled.Run(600);

        var told = Regex.Match(polled.Page, "task=\"balance\",disk_id=\"\",title=\"(.*)\"} 1\n").Groups[1].Value;
        Assert.StartsWith("The value of balance is stored, but only the exact value true enables it", told, default);
        Assert.Matches(@" Last confirmed at \d\d:\d\d UTC\.$", told);
    }

    [Fact]
    public void AllSwitchesAreReadEveryRoundWhileTheSchedulerIsDown()
    {
        var polled = Polled();
        polled.Run(123);
        _cluster.SetService("SCHEDULER", online: false);
        _read.Clear();
        Watch(polled, 600, () =>
            Assert.All(ReportedSwitches, key => Assert.Equal(SwitchState.Enabled, State(polled, key)))
        );
        Assert.All(ReportedSwitches, key => Assert.InRange(_read.Count(read => read == key), 18, 22));
    }

    [Fact]
    public void WrongSchedulerValueHidesADisabledSwitchForAboutFiveMinutes()
    {
        var polled = Polled();
        polled.Run(70);
        _schedulerResponse = /*lang=json,strict*/
            """{"blobnode":{"balance":{"enable":true},"disk_repair":{"enable":true}}}""";
        polled.Run(60);
        _cluster.SetSwitch("balance", "false");
        polled.Run(331);
        Assert.Equal(SwitchState.Disabled, State(polled, "balance"));
    }

    /// <summary>Reads of the other switches prove a quorum, so the scheduler's value is trusted for a while.</summary>
    [Fact]
    public void UnreadableSwitchBecomesUnknownEvenIfTheSchedulerReportsIt()
    {
        var polled = Polled();
        polled.Run(123);
        _failingKey = "balance";
        polled.Run(300 + (5 * 30) + 95);
        Assert.True(polled.Analysis.Snapshot.LinearizableReadUp);
        Assert.Equal(SwitchState.Unknown, State(polled, "balance"));
        Assert.Equal(SwitchState.Enabled, State(polled, "disk_repair"));
    }

    [Fact]
    public void SwitchesAreUnknownWithoutAQuorumEvenIfTheSchedulerReportsThem()
    {
        var polled = Polled();
        polled.Run(123);
        _schedulerResponse = /*lang=json,strict*/
            """{"blobnode":{"balance":{"enable":true},"disk_repair":{"enable":true}}}""";
        _cluster.Kill(1);
        _cluster.Kill(2);
        polled.Run(200);
        Assert.False(polled.Analysis.Snapshot.LinearizableReadUp);
        Assert.All(TaskSwitches.Keys, key => Assert.Equal(SwitchState.Unknown, State(polled, key)));
    }

    [Fact]
    public async Task ReloadReadsAllSwitchesAgain()
    {
        var polled = Polled();
        polled.Run(123);
        _read.Clear();
        await polled.Registry.ApplyAsync(polled.Config with { StaleAfter = 4 });
        polled.Run(20);
        Assert.All(TaskSwitches.Keys, key => Assert.Contains(key, _read));
    }

    /// <summary>A scheduler that is polled less often than the switches cannot replace their reads.</summary>
    [Fact]
    public void SwitchesAreReadEveryRoundWhenTheSchedulerIntervalIsLong()
    {
        var polled = Polled(config => config with { SchedulerInterval = TimeSpan.FromMinutes(5) });
        polled.Run(400);
        _read.Clear();
        Watch(polled, 600, () =>
            Assert.All(ReportedSwitches, key => Assert.Equal(SwitchState.Enabled, State(polled, key)))
        );
        Assert.All(ReportedSwitches, key => Assert.InRange(_read.Count(read => read == key), 16, 22));
    }

    private static SwitchState State(PollingFixture polled, string key) =>
        TaskSwitches.GetState(key, polled.Analysis.Snapshot.Switches.Single(entry => entry.Key == key).Reading);

    private static void Watch(PollingFixture polled, int seconds, Action holds)
    {
        for (var i = 0; i < seconds; i++)
        {
            polled.Run(1);
            holds();
        }
    }

    private PollingFixture Polled(Func<ExporterConfig, ExporterConfig>? config = null)
    {
        var made = new ExporterConfig { Clusters = [StatusCliFixture.Config(_cluster)] };
        return new PollingFixture(
            transport: _ => new KeyRecordingHandler(new SimulatorHandler([_cluster], _clock), this),
            clock: _clock
        )
        {
            Config = config is null ? made : config(made),
        }.Start();
    }

    /// <summary>Records which switches are read, and can fake a failed read or the scheduler's response.</summary>
    private sealed class KeyRecordingHandler(HttpMessageHandler next, SparedSwitchTests test) : DelegatingHandler(next)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var url = request.RequestUri!;
            if (url.AbsolutePath == "/config/get")
            {
                lock (test._read)
                {
                    test._read.Add(url.Query["?key=".Length..]);
                }
                if (url.Query == $"?key={test._failingKey}")
                {
                    return Task.FromResult(new HttpResponseMessage(HttpStatusCode.InternalServerError));
                }
            }
            return url.AbsolutePath == "/stats" && test._schedulerResponse is { } says
                ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(says) })
                : base.SendAsync(request, cancellationToken);
        }
    }
}
