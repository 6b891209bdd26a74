namespace ClustermgrExporter.Tests.Simulator;

/// <summary>Writes to a simulated cluster must fail as they did in the recordings in tests/TestSupport/Recordings/idc.
/// RecordedWritesTests lists the recorded times.</summary>
public sealed class WriteIncidentTests
{
    private const int Tolerance = 25; // seconds for a heartbeat, a refresh and a poll

    [Fact]
    public void OneDeadHostOfFourInAnIdcStopsAllWrites()
    {
        var verdicts = Play(hosts: 4, 90, (0, cluster => cluster.KillBlobnode(cluster.GetBlobnodes("z1")[0])));

        Assert.Equal((0, "yes"), verdicts[0]);
        Assert.Equal("no: too few live hosts in z1", At(42, verdicts[^1]));
    }

    [Fact]
    public void ADeadIdcLeavesNoVolumeToAllocate()
    {
        var verdicts = Play(
            hosts: 4,
            120,
            (0, cluster => cluster.GetBlobnodes("z1").ToList().ForEach(cluster.KillBlobnode))
        );

        Assert.Equal((0, "yes"), verdicts[0]);
        Assert.Equal("no: no volume can be allocated without the expired disks in z1", At(90, verdicts[^1]));
    }

    /// <summary>Writes recover within about half a minute after the partitioned member is stopped.</summary>
    [Fact]
    public void PartitionedMemberDisruptsWritesUntilItsProcessIsStopped()
    {
        const int Stopped = 400;
        var verdicts = Play(
            hosts: 4,
            Stopped + 60,
            (0, cluster => cluster.Isolate(3)),
            (Stopped, cluster => cluster.Kill(3))
        );

        Assert.Equal((0, "yes"), verdicts[0]);
        Assert.Equal("intermittently: 10.0.0.3:9998 is partitioned from the other members", At(48, verdicts[1]));
        Assert.Equal("yes", verdicts[^1].Text);
        Assert.InRange(verdicts[^1].At, Stopped, Stopped + 24 + Tolerance);
    }

    /// <summary>A member that has just started counts every disk as live.</summary>
    [Fact]
    public void StatusIsNotHealthyAfterARestartOfTheMembersWhileHostsAreDead()
    {
        var asked = new StatusCliFixture();
        using var cluster = asked.Simulated();
        cluster.GetBlobnodes("z0").Take(2).ToList().ForEach(cluster.KillBlobnode);
        asked.Clock.Advance(TimeSpan.FromMinutes(5));
        foreach (var member in (ulong[])[1, 2, 3])
        {
            cluster.Kill(member);
            asked.Clock.Advance(TimeSpan.FromSeconds(2));
            cluster.Start(member);
            asked.Clock.Advance(TimeSpan.FromSeconds(40));
        }

        var report = Assert.Single(
            asked.Judge(_ => new SimulatorHandler([cluster], asked.Clock), StatusCliFixture.Config(cluster))
        );

        Assert.Contains(report.Status.Evaluated!.Alerts, finding => finding.Name == "BlobnodeDown");
        Assert.Equal(ExitCodes.Findings, new ExitRule(Severity.Ticket).GetCode(report));
    }

    private static string At(int seconds, (int At, string Text) verdict)
    {
        Assert.InRange(verdict.At, seconds - Tolerance, seconds + Tolerance);
        return verdict.Text;
    }

    /// <summary>Runs the actions, and returns each change of the exporter's write status with its time in
    /// seconds.</summary>
    private static List<(int At, string Text)> Play(
        int hosts,
        int seconds,
        params (int At, Action<SimulatedCluster> Act)[] acts
    )
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(
            new SimulatorOptions
            {
                FirstLeader = 1,
                BlobnodesPerIdc = hosts,
                RefreshInterval = TimeSpan.FromSeconds(10),
                Timings = new()
                {
                    HeartbeatInterval = TimeSpan.FromSeconds(10),
                    HeartbeatExpiry = TimeSpan.FromSeconds(30),
                },
            },
            clock
        );
        var exporter = new SimulatedExporter(
            "exporter:19998",
            new ExporterConfig
            {
                Clusters = [StatusCliFixture.Config(cluster)],
                PollInterval = TimeSpan.FromSeconds(2),
            },
            () => new SimulatorHandler([cluster], clock),
            clock
        );
        clock.Advance(TimeSpan.FromSeconds(40));
        var verdicts = new List<(int At, string Text)>();
        for (var second = 0; second <= seconds; second += 2)
        {
            if (
                exporter.Analysis?.Clients.ForAlerts.Writes?.Describe() is { } text
                && (verdicts.Count == 0 || verdicts[^1].Text != text)
            )
            {
                verdicts.Add((second, text));
            }
            foreach (var (_, act) in acts.Where(act => act.At == second))
            {
                act(cluster);
            }
            clock.Advance(TimeSpan.FromSeconds(2));
        }
        exporter.Stop();
        return verdicts;
    }
}
