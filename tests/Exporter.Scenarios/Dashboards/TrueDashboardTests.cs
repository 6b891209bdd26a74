namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>Plays an incident for each kind of page, and compares the results of the shipped queries with the
/// simulator's state. Members refresh their statistics every 300 s, as at a real site.</summary>
public sealed class TrueDashboardTests
{
    private static readonly DashboardIncident[] Incidents =
    [
        new("disk-fails", PageKind.DiskBroken, "io 5 failing", 7, "repair normal", "jobs=12"),
        new("proxies-die", PageKind.AllClientsFail, "service PROXY off", 6, "service PROXY on"),
        new("quorum-lost", PageKind.QuorumDown, "kill 2 3", 7, "start 2 3"),
        new("leader-cut-off", PageKind.MemberFault, "isolate 1", 11, "heal 1"),
        new("follower-cut-off", PageKind.MemberFault, "isolate 2", 11, "heal 2", "access"),
        new("hosts-of-members-lost", PageKind.QuorumDown, "vanish 2 3", 7, "start 2 3"),
        new("disks-queue", PageKind.DiskBroken, "disk 5 broken, disk 7 broken", 14, "repair normal", "jobs=14"),
        new("disk-hangs", PageKind.DiskHung, "io 5 hung", 7, "disk 5 broken"),
        new("proxy-dies", PageKind.SomeClientsFail, "service PROXY off z1", 6, "service PROXY on z1"),
        new("writes-fail", PageKind.SomeClientsFail, "failures 40", 7, "failures 0", "access"),
        new("idc-dies", PageKind.HostsDown, "host z2 off", 11, "host z2 on", "access"),
        new(
            "parity-lost",
            PageKind.DataAtRisk,
            "repair stalled, volume 6 broken",
            10,
            "repair normal",
            "access jobs=1"
        ),
        new("disks-full", PageKind.OutOfSpace, "use idc 1", 12, "use idc 0.3"),
        new(
            "repair-off",
            PageKind.RepairBlocked,
            "switch disk_repair Enable, disk 5 broken",
            20,
            "switch disk_repair true"
        ),
        new(
            "scheduler-dies",
            PageKind.RepairBlocked,
            "service SCHEDULER off z0, disk 5 broken",
            8,
            "service SCHEDULER on z0"
        ),
        new("secret-rejected", PageKind.MonitoringBlind, "fault all auth", 7, "fault all none"),
    ];

    public static TheoryData<string, string> Cases =>
        [
            .. from incident in Incidents.Take(Sweep.Choose(2, Incidents.Length))
            from layout in Sweep.Choose(
                incident.Name == "proxies-die" ? [DashboardLayout.StoppedSidecar] : [DashboardLayout.Sidecars],
                Enum.GetValues<DashboardLayout>()
            )
            // No sidecar is left that can reach member 1, so nothing reports these faults.
            where
                layout is not (DashboardLayout.StoppedSidecar or DashboardLayout.MissingSidecar)
                || incident.Name is not ("leader-cut-off" or "hosts-of-members-lost")
            where Regex.IsMatch($"{incident.Name} {layout}", Environment.GetEnvironmentVariable("INCIDENT") ?? "")
            select (incident.Name, $"{layout}"),
        ];

    [Theory, MemberData(nameof(Cases))]
    public async Task PanelsAreTrueBeforeDuringAndAfterAnIncident(string name, string layout)
    {
        var run = new DashboardRun(Incidents.Single(one => one.Name == name), Enum.Parse<DashboardLayout>(layout));

        var mistakes = await run.FindMistakesAsync(TestContext.Current.CancellationToken);

        Assert.True(mistakes.Count == 0, string.Join('\n', mistakes));
    }

    [Fact]
    public void EachKindOfPageHasAnIncident() =>
        Assert.Empty(Enum.GetValues<PageKind>().Except(Incidents.Select(incident => incident.Page)));

    [Fact]
    public void EachQueryHasATrueValue() =>
        Assert.Equal(
            ShippedQueries.ByName.Keys.Order(),
            TruePanel.All.SelectMany(panel => panel.Queries).Concat(DashboardRun.QueriesOfAlerts).Order()
        );

    [Theory, InlineData("running", 0), InlineData("down", 1)]
    public async Task TasksStopWithTheirSchedulerAndNotWithItsHeartbeat(string state, int stopped)
    {
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        input.Add([
            new("""clustermgr_task_switch{cluster="prod",task="disk_repair",state="enabled"}""", "1"),
            new("""clustermgr_service_instances{cluster="prod",service="scheduler",status="online"}""", "0"),
            new($$"""clustermgr_hosts{cluster="prod",service="scheduler",state="{{state}}"}""", "2"),
        ]);

        var shown = await ShippedQueries.EvaluateAsync(input, [TimeSpan.Zero], TestContext.Current.CancellationToken);

        Assert.Equal(stopped, Assert.Single(shown[("cluster/Tasks not running/A", TimeSpan.Zero)]).Value);
    }

    [Fact]
    public async Task ASidecarThatReachesOnlyItsOwnIdcDoesNotSpoilTheWrites()
    {
        var input = new InputSeries(TimeSpan.FromSeconds(15));
        input.Add([.. Report("a", margin: "0", canWrite: "1"), .. Report("b", margin: "-1", canWrite: "0")]);

        var shown = await ShippedQueries.EvaluateAsync(input, [TimeSpan.Zero], TestContext.Current.CancellationToken);

        Assert.Equal(1, Assert.Single(shown[("cluster/Clients write/A", TimeSpan.Zero)]).Value);

        static KeyValuePair<string, string>[] Report(string sidecar, string margin, string canWrite) =>
            [
                new($$"""clustermgr_cluster_quorum_margin{cluster="prod",instance="{{sidecar}}"}""", margin),
                new($$"""clustermgr_cluster_can_write{cluster="prod",instance="{{sidecar}}"}""", canWrite),
            ];
    }
}
