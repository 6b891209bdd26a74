using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;
using SimulatedDiskStatus = ClustermgrSimulator.Storage.SimulatedDiskStatus;

namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>Tests the text output of the status command, mostly against golden files.</summary>
public sealed class StatusTextTests
{
    private static readonly TerminalFormat Narrow = new(80, Colour: false, Wraps: true),
        Wide = new(200, Colour: false, Wraps: true);

    private readonly StatusCliFixture _fixture = new() { IsGolden = true };

    [Fact]
    public void HealthyClusterOutputMatchesTheGoldenFiles()
    {
        using var cluster = _fixture.Simulated();
        var reports = Judge(cluster);
        Golden("healthy-80", StatusText.Format(reports, Narrow));
        Golden("healthy-200", StatusText.Format(reports, Wide));
        Golden("healthy-pipe", StatusText.Format(reports, TerminalFormat.Pipe));
        Assert.Equal(ExitCodes.Done, new ExitRule(Severity.Ticket).GetCode(reports));
        Assert.Equal(TimeSpan.Zero, _fixture.Took);
    }

    /// <summary>The cluster works, but has abnormal disks, switches and services.</summary>
    [Fact]
    public void StatusTablesListAbnormalDisksSwitchesAndServices()
    {
        using var cluster = CreateUnhealthyCluster();
        var reports = Judge(cluster);
        Golden("ill-80", StatusText.Format(reports, Narrow));
        Golden("ill-200", StatusText.Format(reports, Wide));
        Golden("ill-pipe", StatusText.Format(reports, TerminalFormat.Pipe));
        Golden("ill-80-colour", StatusText.Format(reports, Narrow with { Colour = true }));
    }

    /// <summary>A follower may report a leader's node ID without knowing its address.</summary>
    [Fact]
    public void LeaderWithAnUnknownAddressIsShownByNodeId()
    {
        using var cluster = _fixture.Simulated();
        var snapshot = Assert.Single(Judge(cluster)).Analysis.Snapshot;
        var follower = snapshot.Members.Single(member => member.NodeId == 2);
        var nameless = follower with { Reading = follower.Reading! with { LeaderHost = "" } };
        var analysis = new ClusterAnalysis(snapshot with { Members = [nameless] });

        Assert.Contains(("leader", "node 1, term 7, as reported by a follower"), SummaryRows.List(analysis, []));
    }

    /// <summary>When all members are down, only the canary can show whether writes work.</summary>
    [Fact]
    public void CanaryWriteResultIsShownWhileAllMembersAreDown()
    {
        var settings = ClustermgrExporter.Tests.Support.Cluster.Rules with
        {
            TaskInterval = TimeSpan.Zero,
            DiskInterval = TimeSpan.Zero,
            ServiceInterval = TimeSpan.Zero,
        };
        var start = new DateTimeOffset(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);
        var snapshot = ClusterSnapshot.CreateInitial(
            "prod",
            [("a", "a:9998")],
            ImmutableDictionary<string, bool>.Empty,
            settings,
            start
        ) with
        {
            Canaries = [new("access:9500")],
        };
        Try(0, "");
        Try(1, "refused");
        Try(2, "refused");

        Assert.Equal(
            [("writes", "no: requests to access:9500 fail (refused); the last one worked 2m0s ago")],
            SummaryRows.List(new ClusterAnalysis(snapshot), []).Take(1)
        );

        void Try(int minute, string error) =>
            snapshot = snapshot.ApplyCanary(
                "access:9500",
                null,
                CanaryStep.Put,
                new(start.AddMinutes(minute), TimeSpan.Zero, error) { IsAnswered = true },
                isLeaderless: false
            );
    }

    [Fact]
    public void OutputFitsTheTerminalWidthExceptForLongWords()
    {
        using var cluster = CreateUnhealthyCluster();
        var reports = Judge(cluster);
        foreach (var columns in (int[])[80, 100, 200])
        {
            Assert.All(
                StatusText.Format(reports, new TerminalFormat(columns, false, Wraps: true)).Split('\n'),
                // A single word may exceed the width: it could be a path to copy, so it is never broken.
                line => Assert.True(TextWidth.Columns(line) <= columns || !line.Trim().Contains(' '), line)
            );
        }
    }

    [Fact]
    public void ColouredOutputHasTheSameTextAsPlainOutput()
    {
        using var cluster = CreateUnhealthyCluster();
        var reports = Judge(cluster);
        var coloured = StatusText.Format(reports, Narrow with { Colour = true });
        Assert.Equal(
            StatusText.Format(reports, Narrow),
            System.Text.RegularExpressions.Regex.Replace(coloured, "\u001b\\[[0-9;]*m", "")
        );
    }

    [Fact]
    public void DisabledTasksAndDroppedDisksAreListedButStatusExitsWithZero()
    {
        using var cluster = _fixture.Simulated();
        cluster.SetSwitch("balance", "false");
        cluster.SetSwitch("disk_drop", null);
        cluster.SetDisk(5, SimulatedDiskStatus.Dropped);
        cluster.SetDisk(6, SimulatedDiskStatus.Dropped);
        cluster.DropDisk(7);
        AssertStatus("off-on-purpose", 0, cluster);
    }

    [Fact]
    public void DeadLeaderIsReportedWhileFollowersStillReportItAsLeader()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(1);
        AssertStatus("leader-lost", 1, cluster);
    }

    [Fact]
    public void StatusReportsLostFaultToleranceAfterAFailover()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(1);
        _fixture.Clock.Advance(TimeSpan.FromSeconds(40));
        AssertStatus("after-an-election", 1, cluster);
    }

    [Fact]
    public void LostQuorumIsReportedWhileTheLeaderStillClaimsLeadership()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(2);
        cluster.Hang(3);
        AssertStatus("quorum-lost", 1, cluster);
    }

    [Fact]
    public void StatusIsUnknownWhenNoMemberResponds()
    {
        using var cluster = _fixture.Simulated();
        cluster.Kill(1);
        cluster.Kill(2);
        cluster.Hang(3);
        AssertStatus("blind", 2, cluster);
    }

    [Fact]
    public void FailOnPageIgnoresTickets()
    {
        using var cluster = _fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");
        var reports = Judge(cluster);
        Assert.Equal(["TaskSwitchIneffective"], reports[0].Status.Evaluated!.Alerts.Select(finding => finding.Name));
        Assert.Equal(
            (ExitCodes.Findings, ExitCodes.Done),
            (new ExitRule(Severity.Ticket).GetCode(reports), new ExitRule(Severity.Page).GetCode(reports))
        );
        cluster.Kill(1);
        Assert.Equal(ExitCodes.Findings, new ExitRule(Severity.Page).GetCode(Judge(cluster)));
        cluster.Kill(2);
        cluster.Kill(3);
        Assert.Equal(ExitCodes.Undetermined, new ExitRule(Severity.Page).GetCode(Judge(cluster)));
    }

    [Fact]
    public void ControlCharactersFromAClusterAreEscapedInTextAndJson()
    {
        const string Clear = "\u001b[2J\nprod-z1: healthy\u202e";
        const string Escaped = """\u001b[2J\nprod-z1: healthy\u202e""";
        const string Rest = """
            "status":2,"readonly":false,"size":1,"used":0,"free":1,"max_chunk_cnt":1,"free_chunk_cnt":1,
            "used_chunk_cnt":0,"create_time":"2026-01-01T00:00:00Z","last_update_time":"2026-01-01T00:00:00Z"
            """;
        var members = _fixture.Scripted(
            (_, _, path, _) =>
                path switch
                {
                    "/stat" => Task.FromResult<(int, string)?>(
                        (200, ScriptedMembers.Stat(1).Replace("n2:10110", Escaped, StringComparison.Ordinal))
                    ),
                    "/config/get?key=balance" => Task.FromResult<(int, string)?>((200, $"\"{Escaped}\"")),
                    "/service/list" => Task.FromResult<(int, string)?>(
                        (200, $$"""{"nodes":[{"cluster_id":1,"name":"{{Escaped}}","host":"h","idc":"{{Escaped}}"}]}""")
                    ),
                    "/disk/list?status=2&count=200" => Task.FromResult<(int, string)?>(
                        (
                            200,
                            $$"""
                            {"disks":[
                            {"disk_id":5,"host":"{{Escaped}}","path":"{{Escaped}}","idc":"機房","rack":"架",{{Rest}}},
                            {"disk_id":60,"host":"h2","path":"p2","idc":"z","rack":"r",{{Rest}}}],"marker":60}
                            """
                        )
                    ),
                    _ => null,
                }
        );
        var named = PollingFixture.Cluster($"prod{Clear}", "a", sidecar: true);
        named = named with { Members = [named.Members[0] with { Name = $"儲存叢集-{Clear}" }] };
        foreach (var (name, format) in ((string, TerminalFormat)[])[("hostile-80", Narrow), ("hostile-200", Wide)])
        {
            var text = StatusText.Format(_fixture.Judge(_ => members, named), format);
            Assert.DoesNotContain(text.EnumerateRunes(), rune => rune.Value is < ' ' and not '\n' or 0x7F or 0x202E);
            Golden(name, text);
        }
        var json = StatusJson.Format(
            _fixture.Judge(_ => members, named),
            new ExitRule(Severity.Ticket),
            indented: false
        );
        Assert.DoesNotContain(json.TrimEnd('\n'), character => character is < ' ' or > '~');
    }

    [Fact]
    public void BriefOutputListsClustersWithTheirFindingsWorstFirst()
    {
        using var well = _fixture.Simulated();
        using var ticket = _fixture.Simulated();
        ticket.SetSwitch("balance", "Enable");
        using var page = _fixture.Simulated();
        page.Kill(3);
        _fixture.Clock.Advance(TimeSpan.FromSeconds(20)); // until the leader detects the dead member
        var reports = Named((well, "b-well"), (ticket, "c-ticket"), (page, "d-page"), (well, "a-well"));
        var text = StatusText.Format(reports, Narrow, brief: true);
        Golden("several-80", text);
        Assert.Equal("4 clusters: 2 not healthy, 2 healthy", text.Split('\n')[0]);
        Assert.Equal(
            ["d-page", "c-ticket", "b-well", "a-well"],
            text.Split('\n')
                .Where(line => line.Contains(": ", default) && line[0] is not ' ')
                .Skip(1)
                .Select(line => line.Split(':')[0])
        );
        // The brief format also marks changes since the previous output.
        ticket.SetSwitch("balance", "true");
        var after = Named((well, "b-well"), (ticket, "c-ticket"), (page, "d-page"), (well, "a-well"));
        Assert.Contains(
            "c-ticket: healthy (before: no incident, but 1 ticket firing)\n",
            StatusText.Format(after, Narrow, reports, brief: true),
            StringComparison.Ordinal
        );
    }

    private StatusReport[] Named(params (SimulatedCluster Cluster, string Name)[] clusters) =>
        [
            .. clusters.Select(named =>
            {
                var report = Judge(named.Cluster).Single();
                var snapshot = report.Analysis.Snapshot with { Cluster = named.Name };
                return report with { Status = report.Status with { Analysis = new ClusterAnalysis(snapshot) } };
            }),
        ];

    [Fact]
    public void ChangesSinceThePreviousOutputAreMarked()
    {
        using var cluster = _fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");
        var before = Judge(cluster);
        Assert.DoesNotContain("* ", StatusText.Format(before, Narrow, before), StringComparison.Ordinal);
        cluster.SetSwitch("balance", "true"); // the commit index grows, but is not marked as a change
        cluster.Kill(3);
        cluster.SetSwitch("data_inspect", "false");
        var after = Judge(cluster);
        Golden("changed-80", StatusText.Format(after, Narrow, before));
        Golden("changed-80-colour", StatusText.Format(after, Narrow with { Colour = true }, before));
    }

    [Fact]
    public void ClustersAreSeparatedByABlankLine()
    {
        using var cluster = _fixture.Simulated();
        var judged = _fixture.Judge(
            _ => new SimulatorHandler([cluster], _fixture.Clock),
            StatusCliFixture.Config(cluster, "prod-z0"),
            StatusCliFixture.Config(cluster, "prod-z1")
        );
        Assert.Contains(
            "\n\nprod-z1: healthy\n  writes",
            StatusText.Format(judged, TerminalFormat.Pipe),
            StringComparison.Ordinal
        );
    }

    private SimulatedCluster CreateUnhealthyCluster()
    {
        var cluster = _fixture.Simulated();
        cluster.SetSwitch("balance", "Enable");
        cluster.SetSwitch("disk_repair", "false");
        cluster.SetDisk(5, SimulatedDiskStatus.Broken);
        cluster.SetDisk(6, SimulatedDiskStatus.Repaired);
        cluster.DropDisk(7);
        cluster.SetService("PROXY", online: false, "z1");
        cluster.Lag(3, 5000);
        _fixture.Clock.Advance(TimeSpan.FromMinutes(6)); // until clustermgr refreshes its statistics
        return cluster;
    }

    private StatusReport[] Judge(SimulatedCluster cluster) =>
        _fixture.Judge(_ => new SimulatorHandler([cluster], _fixture.Clock), StatusCliFixture.Config(cluster));

    private static void Golden(string name, string text) =>
        GoldenFile.AssertMatches($"tests/Exporter.Tests/Golden/status/{name}.txt", text);

    private void AssertStatus(string name, int exitCode, SimulatedCluster cluster)
    {
        var (output, code) = _fixture.Status(cluster);
        Golden(name, output);
        Assert.Equal(exitCode, code);
    }
}
