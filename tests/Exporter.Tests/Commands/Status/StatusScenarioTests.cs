using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Terminal;
using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>The status command polls once, and must report the same firing and pending alerts as a running
/// exporter.</summary>
public sealed class StatusScenarioTests
{
    public static TheoryData<string> Scenarios =>
        [.. Scenario.All.Select(scenario => scenario.Name).SampleEvery(11), "isolate 2"];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void StatusReportsTheSameAlertsAndExitCodeAsARunningExporter(string name)
    {
        var fixture = new StatusCliFixture { NeedsProof = true };
        var scenario = Scenario.All.FirstOrDefault(scenario => scenario.Name == name)?.WithoutRecovery;
        var options = AlertIncident.Quick(new SimulatorOptions { FirstLeader = 1 });
        using var cluster = new SimulatedCluster(scenario?.Configure(options) ?? options, fixture.Clock);
        var config = StatusCliFixture.Config(cluster);
        var running = new SimulatedExporter(
            "exporter:19998",
            new ExporterConfig { Clusters = [config], PollInterval = TimeSpan.FromSeconds(1) },
            () => new SimulatorHandler([cluster], fixture.Clock),
            fixture.Clock
        );
        var rules = BuiltInRules.SelectClusterRules(BuiltInRules.LoadShipped());
        var times = new SampleTimes();
        var evaluator = new ClusterRuleEvaluator(rules, times, null);
        scenario?.Play(cluster);

        for (var second = 0; second <= 300; second += 10)
        {
            if (second == 60 && scenario is null)
            {
                SimulatorCommands.Execute(cluster, name);
            }
            var sample = times.Add(second, rules.MaxLookbackSeconds);
            evaluator.AddSamples(running.Analysis!, sample);
            evaluator.Evaluate(evaluator.CreateInstant(sample, fixture.Clock.GetUtcNow()), isComplete: true);
            fixture.Clock.Advance(TimeSpan.FromSeconds(second < 300 ? 10 : 0));
        }
        // A one-off check measures no latency, and does not know that a repair has only just begun.
        var unseen = name == "repair-stalled" ? "DiskBroken" : "DiskSlow";
        var due = evaluator.Active.Where(alert => alert.Rule.ShortName != unseen).ToList();
        // A page waits for its delay in the analysis, not in its rule.
        var pendingPages = new ClusterStatus(running.Analysis!)
        {
            Evaluated = new([], "") { PagesWithoutFor = rules.PagesWithoutFor },
        }
            .Alerts.Select(page => page.Name)
            .Where(alert => alert != unseen)
            .ToList();
        var report = Assert.Single(fixture.Judge(_ => new SimulatorHandler([cluster], fixture.Clock), config));
        running.Stop();

        // Ignore missing alerts that need history, which a single poll lacks (such as the voters before a leader loss).
        var reported = report.Status.Evaluated!.Alerts.Select(finding => finding.Name).ToList();
        due.RemoveAll(alert =>
            !reported.Contains(alert.Rule.ShortName)
            && !rules.GetChain(alert.Rule).All(rule => rule.Reads.All(read => !read.NeedsHistory))
        );
        // Ignore extra alerts whose rules read ALERTS: a single poll has no firing alerts that would suppress them.
        reported.RemoveAll(name =>
            !due.Exists(alert => alert.Rule.ShortName == name)
            && rules.All.First(rule => rule.ShortName == name).Metrics.Contains("ALERTS")
        );
        Assert.Equal(Names(due.Select(alert => alert.Rule.ShortName).Concat(pendingPages)), Names(reported));
        foreach (var severity in (Severity[])[Severity.Page, Severity.Ticket])
        {
            Assert.Equal(
                pendingPages.Count > 0 || due.Exists(alert => rules.GetSeverity(alert.Labels["severity"]) >= severity)
                    ? ExitCodes.Findings
                    : ExitCodes.Done,
                new ExitRule(severity).GetCode(report)
            );
        }
    }

    /// <summary>A single poll must report the alert, although a running exporter waits before it pages.</summary>
    [Fact]
    public void StatusReportsFailingClientsFromASinglePoll()
    {
        var fixture = new StatusCliFixture();
        using var cluster = new SimulatedCluster(
            AlertIncident.Quick(new SimulatorOptions { FirstLeader = 1 }),
            fixture.Clock
        );
        cluster.Isolate(2);
        fixture.Clock.Advance(TimeSpan.FromMinutes(2));

        var report = Assert.Single(
            fixture.Judge(_ => new SimulatorHandler([cluster], fixture.Clock), StatusCliFixture.Config(cluster))
        );

        var page = Assert.Single(report.Status.Evaluated!.Alerts, alert => alert.IsPage);
        Assert.Matches("^MemberFault: (Some clients cannot|No client can) write", $"{page.Name}: {page.Sentence}");
    }

    /// <summary>A leader occasionally reports healthy peers as inactive for about a second.</summary>
    [Theory]
    [InlineData(1, "TaskSwitchIneffective")]
    [InlineData(int.MaxValue, "PeerNotReplicating PeerNotReplicating TaskSwitchIneffective")]
    public void StatusReportsInactivePeersOnlyIfTheyStayInactive(int answers, string expected)
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");

        var report = Assert.Single(
            fixture.Judge(
                _ => new InactivePeersHandler(new SimulatorHandler([cluster], fixture.Clock), answers),
                StatusCliFixture.Config(cluster)
            )
        );

        Assert.Equal(expected, string.Join(' ', report.Status.Evaluated!.Alerts.Select(finding => finding.Name)));
    }

    /// <summary>The exporter's pending alerts affect the exit code too, however late they will fire.</summary>
    [Theory]
    [InlineData("critical", null, ExitCodes.Findings)]
    [InlineData("critical", "2026-01-01T01:00:00Z", ExitCodes.Findings)]
    [InlineData("critical", "2026-01-04T00:00:00Z", ExitCodes.Findings)]
    [InlineData("warning", null, ExitCodes.Done)]
    public void PendingOrFiringPageFromTheExporterFailsStatus(string severity, string? firesAt, int code) =>
        Assert.Equal(
            code,
            new ExitRule(Severity.Page).GetCode(
                Healthy() with
                {
                    Alerts = Alert("RepairStalled", "prod-z0", severity, firesAt),
                }
            )
        );

    /// <summary>Tests --fail-on=firing. An empty severity means that there is no exporter, so the result is
    /// unknown.</summary>
    [Theory]
    [InlineData("critical", null, 1, 2)]
    [InlineData("critical", "2026-01-01T00:10:00Z", 0, 0)]
    [InlineData("warning", null, 0, 0)]
    [InlineData("", null, 2, 3)]
    public void FailOnFiringCountsOnlyPagesThatAreFiring(string severity, string? firesAt, int code, int forNagios)
    {
        var report = Healthy() with
        {
            Alerts = severity.Length > 0 ? Alert("MemberFault", "prod-z0", severity, firesAt) : null,
        };
        var firing = new ExitRule(Severity.Ticket, OnlyFiring: true);

        Assert.Equal((code, forNagios), (firing.GetCode(report), (firing with { ForNagios = true }).GetCode(report)));
    }

    /// <summary>The exporter may be rate limited. If the second request is rejected, the alerts from the first are
    /// still used.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData(2, 121)]
    [InlineData(1, 0)]
    public async Task StatusFetchesAlertsAndAllClustersInTwoRequests(int requests, int reports)
    {
        var names = Enumerable.Range(0, 121).Select(number => $"c{number}").ToArray();
        await using var site = await StatusSite.StartAsync(
            new PollingFixture
            {
                Config = new ExporterConfig
                {
                    Clusters = [.. names.Select(name => PollingFixture.Cluster(name, "abc"))],
                },
            },
            access: new(
                WebConfig.None with
                {
                    RateLimit = new(TimeSpan.FromDays(1), requests),
                },
                healthWithoutAuth: false
            ),
            alerting: new AlertingView(
                false,
                Samples.Now,
                [
                    new Alert("AllClientsFail", Severity.Page, "", "")
                    {
                        Labels = ImmutableSortedDictionary<string, string>
                            .Empty.Add("cluster", "c7")
                            .Add("severity", "critical"),
                        Since = Samples.Now,
                    },
                ]
            )
        );

        var reported = await ExporterAlerts.FetchAsync(
            ExporterAddress.Parse($"{site.Http.BaseAddress}").Result!,
            names,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(reports, names.Count(name => reported.FindReport(name) is not null));
        Assert.True(reported.ForCluster("c7").IsPageFiring("c7"));
        if (reports == 0)
        {
            // The one-off check alone would report the cluster as healthy.
            var report = Healthy() with { Alerts = reported.ForCluster("prod-z0") };
            Assert.Equal("cannot tell, the exporter is rate-limiting requests", report.Verdict.Text);
            Assert.Equal(ExitCodes.Undetermined, new ExitRule(Severity.Ticket).GetCode(report));
        }
    }

    /// <summary>Protects scripts such as: status --without-host=X --fail-on=firing &amp;&amp; reboot X.</summary>
    [Fact]
    public void FailOnFiringDoesNotApproveARemovalWhenAllMembersAreDown()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        cluster.Kill(1);
        cluster.Kill(2);
        cluster.Kill(3);
        var report = Judge(fixture, cluster) with
        {
            Impact = new(ClusterDiagram.Cluster("1L").Volumes, [], []),
            Alerts = Alert("DiskBroken", "prod-z0", "warning"),
        };

        Assert.Equal(ExitCodes.Undetermined, new ExitRule(Severity.Ticket, OnlyFiring: true).GetCode(report));
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("switch balance Enable", 1)]
    [InlineData("kill 2; kill 3", 2)]
    [InlineData("kill 1; kill 2; kill 3", 3)]
    public void NagiosModeUsesNagiosExitCodes(string broken, int code)
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        foreach (var command in broken.Split("; ", StringSplitOptions.RemoveEmptyEntries))
        {
            SimulatorCommands.Execute(cluster, command);
        }

        Assert.Equal(code, new ExitRule(Severity.Ticket, ForNagios: true).GetCode(Judge(fixture, cluster)));
    }

    /// <summary>A site may define one alert name twice, with a lower threshold for a ticket and a higher one for a
    /// page.</summary>
    [Fact]
    public void StatusWatchShowsATicketAndAPageWithTheSameName()
    {
        var alerts = Alert("RepairStalled", "prod-z0", "critical");
        var report = Healthy() with
        {
            Alerts = alerts with
            {
                List = alerts.List with
                {
                    Alerts = [.. alerts.List.Alerts, .. Alert("RepairStalled", "prod-z0", "warning").List.Alerts],
                },
            },
        };
        var screen = new StatusScreen(
            new StatusOptions(Json: false, Colour: false, new ExitRule(Severity.Ticket), TimeSpan.FromSeconds(5)),
            () => null,
            new Dictionary<string, string>()
        );

        Assert.Equal(2, Regex.Count(screen.Next([report]), "RepairStalled"));
        Assert.Equal(2, Regex.Count(screen.Next([report]), "RepairStalled"));
    }

    [Fact]
    public void TicketAboutTheExporterDoesNotMakeTheClusterUnhealthy()
    {
        var report = Healthy() with { Alerts = Alert("RulesOutdated", "all clusters", "warning") };
        Assert.Equal(ExitCodes.Done, new ExitRule(Severity.Ticket).GetCode(report));
        Assert.Equal("healthy", report.Verdict.Text);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("2026-01-01T00:05:00Z")]
    public void AlertFoundByBothStatusAndTheExporterIsListedOnce(string? firesAt)
    {
        var polled = Healthy();
        var alerts = Alert("DiskBroken", "prod-z0", "critical", firesAt);
        var own = new Alert("DiskBroken", Severity.Page, "", "A disk is broken.")
        {
            Labels = alerts
                .List.Alerts[0]
                .Labels.ToImmutableSortedDictionary(label => label.Name, label => label.Value),
        };
        var report = polled with { Status = polled.Status with { Evaluated = new([own], "") }, Alerts = alerts };

        var cells = report
            .CreateDocument(watched: false)
            .Tables.SelectMany(table => table.Rows)
            .SelectMany(row => row.Cells);

        Assert.Single(cells, cell => cell.Text == "DiskBroken");
    }

    [Fact]
    public async Task StatusDoesNotReportHealthyWhenTheExporterIsUnreachable()
    {
        using var closed = new TcpListener(IPAddress.Loopback, 0);
        closed.Start();
        var address = ExporterAddress.Parse($"http://{closed.LocalEndpoint}").Result!;
        closed.Stop();
        var report = Healthy() with
        {
            Alerts = await ExporterAlerts.FetchAsync(address, [], TestContext.Current.CancellationToken),
        };

        Assert.Equal("nothing wrong in a one-off check; the exporter does not answer", report.Verdict.Text);
        Assert.Equal(ExitCodes.Done, new ExitRule(Severity.Ticket).GetCode(report));
    }

    /// <summary>When an exporter responds, status shows the exporter's data instead of mixing its alerts with a
    /// separate poll.</summary>
    [Fact]
    public async Task StatusShowsTheFullReportOfARespondingExporter()
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, clock);
        cluster.SetDisk(6, SimulatedDiskStatus.Repaired);
        await using var site = await StatusSite.StartAsync(
            new PollingFixture(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
            {
                Config = new ExporterConfig { Clusters = [StatusCliFixture.Config(cluster)] },
            },
            alerting: new AlertingView(
                false,
                clock.GetUtcNow(),
                [
                    new Alert("DiskNotReplaced", Severity.Ticket, "", "")
                    {
                        Labels = ImmutableSortedDictionary<string, string>.Empty.Add("cluster", "prod-z0"),
                        Since = clock.GetUtcNow(),
                        FiresAt = clock.GetUtcNow().AddDays(2),
                    },
                ]
            )
        );
        var exporter = ExporterAddress.Parse($"{site.Http.BaseAddress}").Result!;

        var reported = await ExporterAlerts.FetchAsync(
            exporter,
            ["prod-z0", "unknown"],
            TestContext.Current.CancellationToken
        );

        var report = reported.FindReport("prod-z0")!;
        var exit = new ExitRule(Severity.Ticket);
        Assert.Equal(ExitCodes.Findings, exit.GetCode(report));
        var text = StatusText.Format([report], TerminalFormat.Pipe);
        Assert.StartsWith(
            "prod-z0: no incident, but 1 ticket pending\n  pending  DiskNotReplaced  ",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains(" Since 00:00:", text, StringComparison.Ordinal);
        Assert.Contains("\n  10.0.0.1:9998  leader    1 ", text, StringComparison.Ordinal);
        var json = JsonNode.Parse(StatusJson.Format([report], exit, indented: false))!["clusters"]![0]!.AsObject();
        Assert.Equal(
            JsonNode.Parse(StatusJson.Format([Judge(new(clock), cluster)], exit, indented: false))!["clusters"]![0]!
                .AsObject()
                .Select(field => field.Key),
            json.Select(field => field.Key)
        );
        Assert.Equal("DiskNotReplaced", (string?)Assert.Single(json["alerts"]!.AsArray())!["name"]);
    }

    /// <summary>Protects scripts such as: status --without-host=X &amp;&amp; reboot X.</summary>
    [Fact]
    public void SafeRemovalStillFailsStatusWhileAPageIsFiring()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");
        Assert.Equal(ExitCodes.Done, Code());
        cluster.Kill(1);
        Assert.Equal(ExitCodes.Findings, Code());

        int Code() =>
            new ExitRule(Severity.Ticket).GetCode(
                Judge(fixture, cluster) with
                {
                    Impact = new(ClusterDiagram.Cluster("1L").Volumes, [], []),
                }
            );
    }

    [Fact]
    public void TicketThatFiresInDaysIsListedAsPending()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        cluster.SetDisk(6, SimulatedDiskStatus.Repaired);
        var report = Judge(fixture, cluster);

        Assert.Equal(ExitCodes.Findings, new ExitRule(Severity.Ticket).GetCode(report));
        Assert.StartsWith(
            "prod-z0: no incident, but 1 ticket pending\n  pending  DiskNotReplaced  ",
            StatusText.Format([report], TerminalFormat.Pipe),
            StringComparison.Ordinal
        );
        var json = JsonNode.Parse(StatusJson.Format([report], new ExitRule(Severity.Ticket), indented: false))![
            "clusters"
        ]![0]!;
        Assert.Equal(("findings", 1), ((string?)json["verdict"], (int)json["tickets"]!));
        Assert.Null(json["findings"]![0]!["firesAt"]);
    }

    [Theory]
    [InlineData(7UL)]
    [InlineData(5UL)]
    [InlineData(9UL)]
    public void StatusIsNotHealthyWhenTheLeaderBelongsToAnotherCluster(ulong term)
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        using var other = new SimulatedCluster(
            new SimulatorOptions
            {
                FirstLeader = 1,
                FirstTerm = term,
                FirstIndex = 90_000,
                WritesPerSecond = 0,
                MemberHosts = ["10.9.0.1:9998", "10.9.0.2:9998", "10.9.0.3:9998"],
            },
            fixture.Clock
        );
        var config = StatusCliFixture.Config(cluster);
        config = config with { Members = [StatusCliFixture.Config(other).Members[0], .. config.Members[1..]] };
        var report = Assert.Single(fixture.Judge(_ => new SimulatorHandler([cluster, other], fixture.Clock), config));

        Assert.Contains(
            "10.0.0.2:9998 names another leader than 10.9.0.1:9998: 10.0.0.1:9998 in term 7",
            StatusText.Format([report], TerminalFormat.Pipe),
            StringComparison.Ordinal
        );
        Assert.NotEqual(ExitCodes.Done, new ExitRule(Severity.Ticket).GetCode(report));
    }

    /// <summary>Each member reads the leader's address from its own configuration file.</summary>
    [Fact]
    public void StatusIsHealthyWhenMembersSpellTheLeaderAddressDifferently()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        var edit = new AnswerEdit("10.0.0.2:9998", "/stat", stat =>
            stat["leader_host"] = "clustermgr-1.example.com:9998"
        );

        var report = Assert.Single(
            fixture.Judge(
                _ => new EditedMembers(new SimulatorHandler([cluster], fixture.Clock), [edit]),
                StatusCliFixture.Config(cluster)
            )
        );

        Assert.Equal(ExitCodes.Done, new ExitRule(Severity.Ticket).GetCode(report));
    }

    /// <summary>The exporter's canary can detect failures that a one-off check cannot.</summary>
    [Fact]
    public void ClusterIsNotHealthyWhileTheExporterHasAPageForIt()
    {
        var report = Healthy() with { Alerts = Alert("AllClientsFail", "prod-z0", "critical") };

        Assert.Equal("not healthy, the exporter has a page", report.Verdict.Text);
        Assert.Contains(
            "\"verdict\":\"findings\"",
            StatusJson.Format([report], new ExitRule(Severity.Ticket), indented: false),
            StringComparison.Ordinal
        );
    }

    private static StatusReport Healthy()
    {
        var fixture = new StatusCliFixture();
        using var cluster = fixture.Simulated();
        return Judge(fixture, cluster);
    }

    private static StatusReport Judge(StatusCliFixture fixture, SimulatedCluster cluster) =>
        Assert.Single(
            fixture.Judge(_ => new SimulatorHandler([cluster], fixture.Clock), StatusCliFixture.Config(cluster))
        );

    private static ExporterAlerts Alert(string name, string cluster, string severity, string? firesAt = null) =>
        new(
            new(
                "2026-01-01T00:00:00Z",
                true,
                [
                    new(
                        name,
                        firesAt is null ? "firing" : "pending",
                        [new("cluster", cluster), new("severity", severity)],
                        "2026-01-01T00:00:00Z",
                        firesAt,
                        Page: severity == "critical"
                    ),
                ]
            ),
            null
        );

    private static IEnumerable<string> Names(IEnumerable<string> alerts) =>
        alerts.Distinct().Order(StringComparer.Ordinal);

    /// <summary>Makes the leader report its peers as inactive in its first /stat responses.</summary>
    private sealed class InactivePeersHandler(HttpMessageHandler inner, int answers) : DelegatingHandler(inner)
    {
        private int _left = answers;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            var answer = await base.SendAsync(request, ct);
            if (request.RequestUri!.AbsolutePath != "/stat")
            {
                return answer;
            }
            var text = await answer.Content.ReadAsStringAsync(ct);
            if (Regex.IsMatch(text, "\"[a-zA-Z]*ctive\":true") && Interlocked.Decrement(ref _left) >= 0)
            {
                answer.Content = new StringContent(
                    Regex.Replace(text, "(\"[a-zA-Z]*ctive\"):true", "$1:false"),
                    Encoding.UTF8,
                    "application/json"
                );
            }
            return answer;
        }
    }
}
