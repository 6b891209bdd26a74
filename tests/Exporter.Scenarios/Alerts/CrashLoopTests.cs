using ClustermgrSimulator.Access;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Plays processes that keep going down, for an hour each, and routine work that looks similar.</summary>
public sealed class CrashLoopTests(ITestOutputHelper output)
{
    private const string Ticket = "ProcessKeepsFailing";
    private const int Begin = 120;

    /// <summary>The commands of each fault, and an address that its ticket must name.</summary>
    private static readonly Dictionary<string, (string Down, string Up, string Named)> Faults = new()
    {
        ["follower"] = ("kill 3", "start 3", "10.0.0.3:9998"),
        ["two members"] = ("kill 2 3", "start 2 3", "10.0.0.3:9998"),
        ["leader"] = ("kill leader", "start all", "leader"),
        ["blobnode"] = ("host 1 off", "host 1 on", "10.1.0.1:8889"),
        ["idc"] = ("host z1 off", "host z1 on", "10.1.1.1:8889"),
        ["all proxies"] = ("service PROXY off", "service PROXY on", "10.3.0.1:9600"),
        ["one access"] = ("service ACCESS off z1", "service ACCESS on z1", "10.4.1.1:9500"),
        ["all access"] = ("service ACCESS off", "service ACCESS on", "10.4.1.1:9500"),
        ["scheduler"] = ("service SCHEDULER off z0", "service SCHEDULER on z0", "10.2.0.1:9800"),
        ["disk"] = ("io 5 hung", "io 5 none", "disk 5"),
    };

    private static readonly (int Down, int Up)[] Rhythms =
    [
        (15, 45),
        (33, 67),
        (30, 150),
        (60, 240),
        (120, 60),
        (280, 20),
        (90, 330),
    ];

    /// <summary>Each case is played with one exporter. Every third is repeated with replicas or sidecars.</summary>
    public static TheoryData<string, int, int, string> Grid =>
        Sweep.IsOn
            ?
            [
                .. from fault in Faults.Keys.Index()
                from rhythm in Rhythms.Index()
                from access in ((string[])["", "access"]).Index()
                from layout in ChooseLayouts(fault.Index + rhythm.Index + (2 * access.Index))
                let row = (fault.Item, rhythm.Item.Down, rhythm.Item.Up, $"{access.Item} {layout}".Trim())
                where Regex.IsMatch($"{row}", Environment.GetEnvironmentVariable("INCIDENT") ?? "")
                select row,
            ]
            : [("all proxies", 33, 67, "")];

    [Theory, MemberData(nameof(Grid))]
    public void ACrashLoopIsReportedInTimeAndOpensFewIncidents(string fault, int down, int up, string settings)
    {
        var run = new Run(Sweep.Choose(33, 62), Repeat(fault, down, up), settings);
        var blindSpot = FindBlindSpot(fault, down, settings);
        output.WriteLine($"{blindSpot} {run}");

        var (pages, tickets) = (
            run.Alerts.Pages.ToList(),
            run.Tickets.Where(ticket => ticket.Labels.Contains(Faults[fault].Named, StringComparison.Ordinal))
        );
        var isReported = run.FailedShare >= 0.05 ? IsWithin(15, pages) : IsWithin(30, [.. pages, .. tickets]);
        Assert.True(isReported || blindSpot is not null, $"not reported: {run}");
        Assert.True(run.CountIncidents(except: fault == "two members" ? "QuorumDown" : "") <= 3, $"noisy: {run}");
    }

    [Theory]
    [InlineData("all proxies", ""), InlineData("all access", "access")]
    public void ThePageSaysToReadTheLogAndStaysOpenBetweenTheOutages(string fault, string settings)
    {
        var run = new Run(16, Repeat(fault, 30, 150), settings);

        Assert.Equal(1, run.CountIncidents());
        Assert.All(run.PageTexts, text => Assert.Matches("keeps failing.*Read the log", text));
        Assert.All(run.PageTexts, text => Assert.DoesNotMatch("(Start|Restart) ", text));
    }

    [Theory]
    [InlineData(120), InlineData(125, Traits = [Tier.Name, Tier.Sweeps])]
    public void TheSlowestLoopThatFailsFivePercentPagesWithinFifteenMinutes(int begin)
    {
        var run = new Run(17, $"{begin}+410*3 service PROXY off; {begin + 22}+410*3 service PROXY on", "");

        Assert.NotEmpty(run.Alerts.Pages);
    }

    [Fact]
    public void AProcessThatStaysDownAfterItsCrashesDoesNotHideTheNextOutage()
    {
        var run = new Run(
            40,
            "120+180*5 service ACCESS off z1; 160+180*4 service ACCESS on z1; "
                + "900+1300*2 failures 100; 1050 failures 0",
            "access"
        );

        Assert.True(run.Alerts.Pages.Count(page => page.Alert == "AllClientsFail") == 2, $"{run}");
    }

    [Fact]
    public void AnAccessServiceThatRestartsBetweenTwoReadsGetsTheTicket()
    {
        var run = new Run(30, Repeat("one access", 5, 55), "access");

        Assert.Contains("10.4.1.1:9500", Assert.Single(run.Tickets).Labels, StringComparison.Ordinal);
    }

    [Fact]
    public void AnAccessServiceThatSurvivesEveryOtherOutageDoesNotDelayThePage()
    {
        var run = new Run(
            10,
            "120+100*5 service ACCESS off; 121+200*3 service ACCESS on z1; 153+100*5 service ACCESS on",
            "access"
        );

        Assert.NotEmpty(run.Alerts.Pages);
    }

    [Fact]
    public void ARestartOfTheExporterDoesNotForgiveEarlierOutages()
    {
        var run = new Run(10, $"{Repeat("all proxies", 30, 150)}; 400 exporters resume", "");

        Assert.NotEmpty(run.Alerts.Pages);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AProcessThatStaysDownAfterItsCrashesIsToBeStartedAndHasOneTicket()
    {
        var run = new Run(30, "120+100*4 service PROXY off z1; 153+100*3 service PROXY on z1", "");

        Assert.Contains("Start a proxy", run.PageTexts[^1], StringComparison.Ordinal);
        Assert.Equal(["ServiceOffline"], run.Alerts.TicketNames);
    }

    [Fact]
    public void AMemberThatWasRestartedOnceIsToBeStartedWhenTheQuorumIsLost()
    {
        var run = new Run(6, "120 kill 2; 180 start 2; 230 kill 1 2", "");

        Assert.Contains("Start clustermgr on 10.0.0.1:9998, 10.0.0.2:9998", run.PageTexts[0], StringComparison.Ordinal);
    }

    [Fact]
    public void AnEarlierRestartDoesNotHoldThePageOfASingleOutage()
    {
        // Without traffic, only the vote on this very page can resolve it.
        var run = new Run(
            12,
            "120 service PROXY off z1; 145 service PROXY on z1; 240 service PROXY off; 340 traffic 0; "
                + "360 service PROXY on",
            "access"
        );

        Assert.InRange(run.Alerts.Pages.Max(page => page.To).TotalSeconds, 360, 480);
    }

    public static TheoryData<string, string> RoutineWork =>
        [
            .. from steps in (
                (string[])
                    [
                        "120+300*2 service PROXY off; 140+300*2 service PROXY on",
                        "120+300*2 service ACCESS off; 140+300*2 service ACCESS on",
                        "120 kill 1; 150 start 1; 210 kill 2; 240 start 2; 300 kill 3; 330 start 3; "
                            + "400 service PROXY off z0; 408 service PROXY on z0; "
                            + "450 service PROXY off z1; 458 service PROXY on z1; "
                            + "500 service PROXY off z2; 508 service PROXY on z2; 550 host 1 off; 580 host 1 on",
                        "120+720*2 host 1 off; 480+720*2 host 1 on; 120+720*2 kill 3; 480+720*2 start 3",
                        "120+240*6 kill leader; 180+240*6 start all",
                        "120+240*6 kill 3; 180+240*6 start 3",
                    ]
            ).SampleEvery(6)
            from settings in Sweep.Choose<string[]>(["access"], ["", "canary", "access slow", "access beside"])
            select (steps, settings),
        ];

    [Theory, MemberData(nameof(RoutineWork))]
    public void RoutineWorkWakesNobodyAndRaisesNoSuchTicket(string steps, string settings)
    {
        var run = new Run(32, steps, settings);

        Assert.True(!run.Alerts.Pages.Any() && !run.Tickets.Any(), $"{run}");
    }

    /// <summary>Says why the exporter cannot see a case; null if it can.</summary>
    private static string? FindBlindSpot(string fault, int down, string settings) =>
        fault switch
        {
            "one access" or "all access" when !settings.Contains("access", StringComparison.Ordinal) =>
                "Access services are not registered in clustermgr.",
            "disk" when down < 60 => "A hang must last from one sample of the counters to the next, and 30 s in all.",

            _ => null,
        };

    private static string[] ChooseLayouts(int number) =>
        (number % 6) switch
        {
            0 => ["", "twice"],
            3 => ["", "beside"],
            _ => [""],
        };

    private static bool IsWithin(int minutes, List<Firing> alerts) =>
        alerts.Exists(alert => alert.From.TotalSeconds <= Begin + (60 * minutes));

    /// <summary>Each outage and each pause is up to a tenth longer or shorter.</summary>
    private static string Repeat(string fault, int down, int up)
    {
        var (random, steps) = (new Random(down * up), new List<string>());
        for (var at = Begin; at < Begin + 3600; at += Jitter(up))
        {
            steps.Add($"{at} {Faults[fault].Down}");
            at += Jitter(down);
            steps.Add($"{at} {Faults[fault].Up}");
        }
        return string.Join("; ", steps);

        int Jitter(int seconds) => seconds + random.Next(-seconds / 10, (seconds / 10) + 1);
    }

    private sealed class Run
    {
        private SentRequests _sent;

        public Run(int minutes, string steps, string settings)
        {
            // Real exporters do not probe at the same moment.
            var offset = Regex.IsMatch(settings, "twice|beside") ? "13 exporter 2 restart" : "";
            var incident = IncidentTable.Create([
                "loop",
                $"{minutes}:00",
                "",
                $"0 traffic 10; {offset}; {steps}",
                $"refresh=300 jobs=2 disks=1 volumes=10 {settings}",
            ]);
            incident = incident.WithDefaultIntervals() with
            {
                Script = incident.Script + SendRequests,
                DecidesTickets = true,
            };
            Alerts = IncidentRun.Play(incident, incident.Watching, watch: AddTexts).Evaluate(Matrix.Rules);

            void SendRequests(IncidentRun run)
            {
                for (var second = 0; second < 60 * minutes; second += 4)
                {
                    run.At($"{second}", () => _sent = run.Cluster.SendClientRequests());
                }
            }
        }

        public AlertTimeline Alerts { get; }
        public List<string> PageTexts { get; } = [];
        public double FailedShare => (double)_sent.FailedWrites / _sent.Writes;
        public IEnumerable<Firing> Tickets => Alerts.Firings.Where(alert => alert.GetLabel("ticket") == Ticket);

        /// <summary>A page opens an incident unless another one of its name is firing.</summary>
        public int CountIncidents(string except = "") =>
            Alerts
                .Pages.DistinctBy(page => (page.Alert, page.From))
                .Count(page =>
                    page.Alert != except
                    && !Alerts.Pages.Any(other =>
                        other.Alert == page.Alert && other.From < page.From && other.To >= page.From
                    )
                );

        public override string ToString() =>
            $"{FailedShare:P0} of writes fail; "
            + string.Join(
                ", ",
                Alerts
                    .Pages.Concat(Tickets)
                    .Select(alert => $"{alert.Alert} {AlertTimeline.Clock(alert.From)}-{AlertTimeline.Clock(alert.To)}")
                    .Distinct()
            );

        private void AddTexts(TimeSpan at, ClusterAnalysis analysis) =>
            PageTexts.AddRange(analysis.Paging.Open.Select(page => $"{PageText.Create(page, analysis.Snapshot)}"));
    }
}
