using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Commands.Status;

public sealed class StatusPollTests
{
    private readonly StatusCliFixture _fixture = new();

    [Fact]
    public void StatusReadsStatOncePerMemberAndMostOtherDataFromTheLeader()
    {
        var members = new ScriptedMembers(_fixture.Clock);
        var analysis = Assert.Single(_fixture.Judge(_ => members, PollingFixture.Cluster("prod", "abc"))).Analysis;
        Assert.Equal(
            ["a", "b", "c"],
            members.Asked.Where(asked => asked.Path == "/stat").Select(asked => asked.Member)
        );
        // The long list of normal disks is read from a follower, to keep load off the leader.
        Assert.All(members.Asked.Where(asked => asked.Path != "/stat"), asked =>
            Assert.Equal(asked.Path == "/disk/list?status=1&count=200" ? "b" : "a", asked.Member)
        );
        Assert.Equal(TaskSwitches.Keys.Length, members.Paths("a", "/config/").Count());
        Assert.NotNull(analysis.Snapshot.Disks.ReadAt);
        Assert.Equal([new ServiceCount("proxy", "z0", 1, 1)], analysis.Snapshot.Services.Counts);
        Assert.True(members.Disposed);
    }

    [Fact]
    public void HungSwitchReadIsReportedAsNotReadAndDoesNotBlockOtherReads()
    {
        var members = _fixture.Scripted(
            (members, _, path, ct) => path == "/config/get?key=balance" ? members.HangAsync(ct) : null
        );
        var output = StatusText.Format(
            _fixture.Judge(_ => members, PollingFixture.Cluster("prod", "abc")),
            TerminalFormat.Pipe
        );
        Assert.StartsWith("prod: cannot tell, switches could not be read in time\n", output, StringComparison.Ordinal);
        Assert.Contains("\n  switches   0 off; not read: balance\n", output, StringComparison.Ordinal);
        Assert.Equal(9, _fixture.Took.TotalSeconds, 1); // a 3 s timeout at each of the three members
    }

    [Fact]
    public void HungDiskReadsTimeOutAndWithdrawTheAllClear()
    {
        var members = _fixture.Scripted(
            (members, _, path, ct) => path.StartsWith("/disk/", StringComparison.Ordinal) ? members.HangAsync(ct) : null
        );
        var output = StatusText.Format(
            _fixture.Judge(_ => members, PollingFixture.Cluster("prod", "abc")),
            TerminalFormat.Pipe
        );
        Assert.StartsWith("prod: cannot tell, disks could not be read in time", output, StringComparison.Ordinal);
        Assert.Equal(15, _fixture.Took.TotalSeconds, 1);
        Assert.Empty(_fixture.Log.Lines);
    }

    [Fact]
    public void DiskListThatTheServerLacksIsReportedAsNotRead()
    {
        var members = _fixture.Scripted(
            (_, _, path, _) =>
                path == "/disk/droppinglist" ? Task.FromResult<(int, string)?>((404, "404 page not found")) : null
        );
        var output = StatusText.Format(
            _fixture.Judge(_ => members, PollingFixture.Cluster("prod", "abc")),
            TerminalFormat.Pipe
        );
        Assert.Contains("\n  disks      0 not normal; not read: dropping\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public void StatusPollsAtMost32ClustersAtOnceAndKeepsTheirOrder()
    {
        var made = new List<ScriptedMembers>();
        var most = 0;
        var clusters = Enumerable.Range(0, 100).Select(i => PollingFixture.Cluster($"prod-{i}", "abc")).ToArray();
        var reports = _fixture.Judge(
            _ =>
            {
                made.Add(_fixture.Scripted((members, member, _, ct) => member == "c" ? members.HangAsync(ct) : null));
                most = Math.Max(most, made.Count(open => !open.Disposed));
                return made[^1];
            },
            clusters
        );
        Assert.Equal(32, most);
        Assert.Equal(
            clusters.Select(cluster => cluster.Name),
            reports.Select(report => report.Analysis.Snapshot.Cluster)
        );
        Assert.All(reports, report =>
            Assert.Contains(report.Status.Evaluated!.Alerts, finding => finding.Name == "MemberDown")
        );
    }

    [Fact]
    public void UnexpectedExceptionIsLoggedAndDoesNotAffectOtherClusters()
    {
        var reports = _fixture.Judge(
            cluster =>
            {
                var members = new ScriptedMembers(_fixture.Clock);
                if (cluster.Name == "spoilt")
                {
                    members.Instead = (_, _, _) => throw new InvalidOperationException("a bug");
                }
                return members;
            },
            PollingFixture.Cluster("spoilt", "abc"),
            PollingFixture.Cluster("good", "abc")
        );
        Assert.Equal(
            [ExitCodes.Undetermined, ExitCodes.Findings],
            reports.Select(report => new ExitRule(Severity.Ticket).GetCode(report))
        );
        Assert.Equal("a:9998", reports[1].Analysis.Raft.Leader?.Name);
        Assert.Equal(["Error: a poll failed because of a bug in this program; please report it"], _fixture.Log.Lines);
    }

    [Fact]
    public async Task CancellingStatusDoesNotWaitForHungMembers()
    {
        var members = new ScriptedMembers(_fixture.Clock);
        members.Instead = (_, _, ct) => members.HangAsync(ct);
        using var stop = new CancellationTokenSource();
        var polling = new StatusPoll(
            new ExporterConfig { Clusters = [PollingFixture.Cluster("prod", "abc")] },
            _ => members,
            _fixture.Clock,
            Serilog.Core.Logger.None
        ).PollAsync(_ => true, stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            polling.WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken)
        );
        Assert.True(members.Disposed);
    }

    [Theory]
    [InlineData("noise 0", ExitCodes.Done)]
    [InlineData("disk 5 broken", ExitCodes.Findings)]
    public void HostsBehindAFirewallStayUnverifiedHoweverManyTheyAre(string step, int exit)
    {
        using var cluster = new SimulatedCluster(new() { BlobnodesPerIdc = 15 }, _fixture.Clock);
        SimulatorCommands.Execute(cluster, "firewall drop");
        IncidentSteps.Do(cluster, step.Split(' '));
        var clusters = Enumerable.Range(0, 6).Select(n => StatusCliFixture.Config(cluster) with { Name = $"c{n}" });

        var reports = _fixture.Judge(_ => new SimulatorHandler([cluster], _fixture.Clock), [.. clusters]);

        Assert.All(reports, report => Assert.Equal(exit, new ExitRule(Severity.Page).GetCode(report)));
    }

    [Fact]
    public void AListThatMissesTheDeadlineGivesNoAllClear()
    {
        using var cluster = _fixture.Simulated();
        List<AnswerEdit> slow =
        [
            new(null, "/disk/list", _ => { }) { Pause = () => Task.Delay(TimeSpan.FromMinutes(1), _fixture.Clock) },
        ];

        var report = _fixture.Judge(
            _ => new EditedMembers(new SimulatorHandler([cluster], _fixture.Clock), slow),
            StatusCliFixture.Config(cluster)
        )[0];

        Assert.Matches("^disks.* could not be read in time", report.Notes[^1]);
        Assert.Null(report.Analysis.Clients.ForAlerts.Writes);
        Assert.Equal(ExitCodes.Undetermined, new ExitRule(Severity.Page).GetCode(report));
    }
}
