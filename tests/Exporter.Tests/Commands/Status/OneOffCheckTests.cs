using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Terminal;
using ClustermgrExporter.Web;
using ClustermgrExporter.Web.Html;
using ClustermgrSimulator.Storage;

namespace ClustermgrExporter.Tests.Commands.Status;

/// <summary>The output must show the current state of a cluster, or state how old the data is.</summary>
public sealed class OneOffCheckTests
{
    private readonly StatusCliFixture _fixture = new();

    /// <summary>clustermgr updates its disk counts up to five minutes after a disk breaks.</summary>
    [Fact]
    public void StatusReportsABrokenDiskBeforeClustermgrCountsIt()
    {
        using var cluster = new SimulatedCluster(new SimulatorOptions { FirstLeader = 1 }, _fixture.Clock);
        SimulatorCommands.Execute(cluster, "disk 5 broken");

        var (output, exit) = _fixture.Status(cluster);

        Assert.Equal(ExitCodes.Findings, exit);
        Assert.StartsWith(
            "prod-z0: degraded: disk 5 is broken: /data/disk1 on 10.1.0.2:8889\n",
            output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "clustermgr-exporter disk show 5 --watch --cluster=prod-z0\n",
            output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(false, "MEMBER +ROLE +LAG +LAST POLL +SAFE TO RESTART")]
    [InlineData(true, "MEMBER +ROLE +NODE +FOLLOWS +TERM +COMMIT +APPLIED +LAG +LAST POLL +SAFE TO RESTART")]
    public void NarrowTerminalShowsOnlyKeyMemberColumnsUnlessWideIsSet(bool isWide, string columns)
    {
        using var cluster = _fixture.Simulated();
        var reports = _fixture.Judge(
            _ => new SimulatorHandler([cluster], _fixture.Clock),
            StatusCliFixture.Config(cluster)
        );

        Assert.Matches(
            columns,
            StatusText.Format(reports, new TerminalFormat(62, false, true) { KeepsColumns = isWide })
        );
    }

    [Fact]
    public void StaleDataShowsWhenItWasLastRead()
    {
        using var cluster = _fixture.Simulated();
        var config = StatusCliFixture.Config(cluster);
        var exporter = new SimulatedExporter(
            "e:19998",
            new() { Clusters = [config] },
            () => new SimulatorHandler([cluster], _fixture.Clock),
            _fixture.Clock
        );
        _fixture.Clock.Advance(TimeSpan.FromMinutes(10));
        var snapshot = exporter.Analysis!.Snapshot;
        var unset = new SwitchDocument(
            snapshot,
            snapshot.Switches.Single(entry => entry.Key == TaskSwitches.Misspelled)
        );
        Assert.InRange(
            snapshot.WallClockAt - DateTimeOffset.Parse(unset.ReadAt!, CultureInfo.InvariantCulture),
            TimeSpan.FromMinutes(9),
            TimeSpan.FromMinutes(10)
        );

        cluster.Kill(2);
        _fixture.Clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(
            "curl http://10.0.0.2:9998/stat",
            new RunbookFiller(exporter.Analysis!, config, "").Fill("curl http://SILENT/stat")
        );

        SimulatorCommands.Execute(cluster, "kill all");
        _fixture.Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Contains(
            "they were last read <time",
            $"{TaskTables.Services(exporter.Analysis.Services!)}",
            StringComparison.Ordinal
        );
        exporter.Stop();
    }

    [Theory]
    [InlineData(false, 8, ExitCodes.Findings, "suspect")]
    [InlineData(true, 8, ExitCodes.Done, "healthy")]
    [InlineData(true, 300, ExitCodes.Findings, "may page")]
    public void AStalledDiskIsAPageOnlyOnceItIsHung(bool failsOnPages, int stallSeconds, int code, string word)
    {
        var rule = new ExitRule(failsOnPages ? Severity.Page : Severity.Ticket);
        var fixture = new StatusCliFixture { NeedsProof = rule.TellsPagesApart };
        using var cluster = fixture.Simulated();
        cluster.SetDiskFault(5, DiskFault.Hung);
        cluster.Schedule(TimeSpan.FromSeconds(stallSeconds), _ => cluster.SetDiskFault(5, DiskFault.None));

        var reports = fixture.Judge(
            _ => new SimulatorHandler([cluster], fixture.Clock),
            StatusCliFixture.Config(cluster)
        );

        var output = StatusText.Format(reports, TerminalFormat.Pipe);
        Assert.Equal(
            (code, word == "may page"),
            (rule.GetCode(reports[0]), output.Contains("may page", StringComparison.Ordinal))
        );
        Assert.Contains(word, output, StringComparison.Ordinal);
    }
}
