namespace ClustermgrExporter.Tests.Alerting.State;

/// <summary>Loading an alert state file that an older version wrote, or that was edited.</summary>
public sealed class StateFileTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly ManualClock _clock = new();
    private readonly SimulatedCluster _cluster;
    private readonly FakeAlertmanager _alertmanager;

    public StateFileTests()
    {
        _cluster = new(new SimulatorOptions { SchedulersRun = true }, _clock);
        _alertmanager = new(_clock);
    }

    public void Dispose()
    {
        _cluster.Dispose();
        _folder.Dispose();
    }

    /// <summary>The first form of the file has no external labels, and no list of delivered alerts.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("eu1")]
    public void AlertsDeliveredByAnOlderVersionResolveAfterAnUpgrade(string site)
    {
        var alert = JsonNode.Parse(
            """
            {
              "labels": { "alertname": "ClustermgrClientsCannotWrite", "cluster": "prod", "severity": "page" },
              "state": "Firing", "activeAt": "2026-01-01T00:00:00Z", "value": 1, "offered": true, "texts": {},
              "startsAt": "2026-01-01T00:00:00Z", "sentUntil": "2026-01-01T01:00:00Z"
            }
            """
        )!;
        Save(
            new JsonObject
            {
                ["version"] = 1,
                ["savedAt"] = "2026-01-01T00:00:00Z",
                ["sends"] = true,
                ["alerts"] = new JsonArray(alert),
                ["told"] = new JsonObject(),
            }
        );
        var told = new JsonObject
        {
            ["labels"] = alert["labels"]!.DeepClone(),
            ["startsAt"] = "2026-01-01T00:00:00Z",
            ["endsAt"] = "2026-01-01T01:00:00Z",
        };
        if (site.Length > 0)
        {
            told["labels"]!["site"] = site;
        }
        _alertmanager.Take(told);
        Assert.Single(_alertmanager.Firing);

        using var exporter = Start(site);
        Advance(exporter, 80);

        Assert.Empty(_alertmanager.Firing);
        Assert.Empty(exporter.Errors);
    }

    [Theory]
    [InlineData("""{ "metric": "up", "labels": { "cluster": "prod" }, "runs": [[20]] }""")]
    [InlineData("""{ "metric": "up", "labels": { "cluster": null }, "runs": [[20, 10, 1]] }""")]
    [InlineData("""{ "metric": "up", "labels": { "cluster": "prod" }, "runs": [[-1e300, 1e300, 1], [1e300, 0, 1]] }""")]
    public void InvalidSamplesInTheStateFileCauseNoErrorAndAreOverwritten(string past)
    {
        Save(
            new JsonObject
            {
                ["version"] = 1,
                ["savedAt"] = "2026-01-01T00:00:00Z",
                ["sends"] = true,
                ["alerts"] = new JsonArray(),
                ["past"] = new JsonArray(JsonNode.Parse(past)),
            }
        );

        using var exporter = Start("");
        Advance(exporter, 80);

        Assert.NotNull(exporter.Alerts);
        Assert.Empty(exporter.Errors);
        Assert.DoesNotContain("1e300", File.ReadAllText(Path.Combine(_folder.Path, "alerts.json")));
    }

    [Fact]
    public void ARestartKeepsThePendingTimeOfATicketWithoutAlerting()
    {
        using (var first = Start("", sends: false))
        {
            Advance(first, 30);
            SimulatorCommands.Execute(_cluster, "host 1 off");
            Advance(first, 9 * 60);
            Assert.DoesNotContain(first.Firing!.Keys, IsBlobnodeDown);
        }

        using var second = Start("", sends: false);
        Advance(second, 2 * 60);

        Assert.Contains(second.Firing!.Keys, IsBlobnodeDown);

        static bool IsBlobnodeDown(string alert) => alert.StartsWith("BlobnodeDown", StringComparison.Ordinal);
    }

    /// <summary>The normal disks are listed with long pauses, so they are known later than all other sources.</summary>
    [Fact]
    public void ARestartKeepsThePendingTimeOfATicketThatNeedsTheNormalDisks()
    {
        SimulatorCommands.Execute(_cluster, "disk 7 repaired");
        using (var first = Start(""))
        {
            Advance(first, 120);
        }
        foreach (var member in _cluster.Members)
        {
            _cluster.SetFaults(member.Id, new() { Delay = TimeSpan.FromSeconds(0.5) });
        }
        var restart = _clock.GetUtcNow();

        using var second = Start("");
        Advance(second, 180);

        Assert.InRange(second.Alerts!["DiskNotReplaced 7"].Since!.Value, restart.AddMinutes(-3), restart);
    }

    /// <summary>The saved alert has other labels than today's rule, and no file has the verdict of the disk.</summary>
    [Fact]
    public void ASavedAlertWithOtherLabelsDoesNotKeepItsFaultFromPaging()
    {
        var alert = JsonNode.Parse(
            """
            {
              "labels": {
                "alertname": "ClustermgrDiskHung", "cluster": "prod", "condition": "disk_hung", "scope": "disk",
                "severity": "page"
              },
              "state": "Firing", "activeAt": "2026-01-01T00:00:00Z", "value": 1, "offered": true, "texts": {},
              "startsAt": "2026-01-01T00:00:00Z", "sentUntil": "2026-01-01T01:00:00Z"
            }
            """
        );
        Save(
            new JsonObject
            {
                ["version"] = 1,
                ["savedAt"] = "2026-01-01T00:00:00Z",
                ["sends"] = true,
                ["alerts"] = new JsonArray(alert),
            }
        );
        SimulatorCommands.Execute(_cluster, "io 5 hung");
        using var exporter = Start("");

        Advance(exporter, 120);

        Assert.Matches("DiskHung .*severity=critical", Assert.Single(_alertmanager.Firing));
        Assert.StartsWith(
            "clustermgr-exporter disk broken 5 --dry-run",
            Assert.Single(exporter.Page.Alerts).Command,
            StringComparison.Ordinal
        );
    }

    private void Save(JsonObject state) => _folder.Write("alerts.json", state.ToJsonString());

    private ExploredExporter Start(string site, bool sends = true) =>
        new(
            new ExporterConfig { Clusters = [StatusCliFixture.Config(_cluster, "prod")] },
            _cluster,
            _clock,
            _folder.Path,
            _alertmanager,
            site,
            sends
        );

    private void Advance(ExploredExporter exporter, int seconds)
    {
        for (var i = 0; i < seconds; i += 5)
        {
            _clock.Advance(TimeSpan.FromSeconds(5));
            exporter.Settle();
        }
    }
}
