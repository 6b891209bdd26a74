namespace ClustermgrExporter.Tests.Alerting;

/// <summary>Tests when the exporter sends alerts, including across restarts and wall-clock changes.</summary>
public sealed class SendingTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly RecordedLog _log = new();
    private readonly ReceivedAlerts _told;

    public SendingTests() => _told = new() { Log = _log.Logger };

    public void Dispose() => _folder.Dispose();

    private static string WithCondition =>
        AlertHarness
            .Rule.Replace("expr: ", "expr: label_replace(", StringComparison.Ordinal)
            .Replace("== 0", "== 0, 'condition', 'down', '', '')", StringComparison.Ordinal);

    [Fact]
    public void WhatFiresIsToldEveryMinuteAndWhatEndedForAQuarterOfAnHour()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start);
        desk.Ticks(3, up: false);
        Assert.Empty(_told.All);
        Assert.Equal(AlertState.Pending, Assert.Single(desk.Active).State);
        desk.Ticks(13, up: false);
        Assert.Equal(["00:00:40", "00:01:40", "00:02:40"], _told.All.Select(one => $"{one.At - AlertHarness.Start}"));
        Assert.All(
            _told.All,
            one =>
            {
                Assert.Equal(TimeSpan.FromMinutes(4), one.Message.EndsAt - one.At);
                Assert.Equal(AlertHarness.Start.AddSeconds(40), one.Message.StartsAt);
                Assert.Equal("m of a is down, eu1", one.Message.Annotations.Single().Value);
                Assert.Equal("http://exporter:19998/?cluster=a", one.Message.GeneratorUrl);
                Assert.Equal(
                    "alertname=ClustermgrDown cluster=a member=m severity=page site=eu1",
                    string.Join(' ', one.Message.Labels.Select(label => $"{label.Key}={label.Value}"))
                );
            }
        );

        _told.All.Clear();
        desk.Ticks(130, up: true);
        Assert.Equal(16, _told.All.Count); // at once, and every minute for 15 minutes
        Assert.All(_told.All, one => Assert.True(one.Message.Resolved));
        Assert.Single(_told.All.Select(one => one.Message.EndsAt).Distinct());
        Assert.Equal(_told.All[0].At, _told.All[0].Message.EndsAt);
        Assert.Empty(desk.Active);
    }

    [Fact]
    public void PagesHaveTheTextsThatAreSent()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start);
        desk.Ticks(5, up: false);

        Assert.Equal("m of a is down, eu1", Assert.Single(desk.Shown).Summary);
        Assert.Equal("m of a is down, eu1", Assert.Single(_told.All).Message.Annotations.Single().Value);
    }

    /// <summary>The links must work without configuration, although the exporter's own series have no instance
    /// label.</summary>
    [Fact]
    public void LinksLeadToThisExporter()
    {
        const string Links = """

                  runbook_url: '{{ with $externalLabels.docs_url }}{{ . }}{{ end }}/runbooks.md#down'
                  dashboard_url: '{{ with query "up" }}http://{{ . | first | label "instance" }}/?cluster=a{{ end }}'
            """;
        var desk = new AlertHarness(_told, AlertHarness.Start, rules: AlertHarness.Rule + Links);
        desk.Ticks(5, up: false);
        var annotations = Assert.Single(_told.All).Message.Annotations.ToDictionary();
        Assert.Equal("http://exporter:19998/runbooks.md#down", annotations["runbook_url"]);
        Assert.Equal("http://exporter:19998/?cluster=a", annotations["dashboard_url"]);
    }

    [Fact]
    public void WhatEndsBeforeItWasToldIsNobodysNews()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start);
        desk.Ticks(3, up: false);
        desk.Ticks(50, up: true); // the alert was only pending
        desk.Ticks(9, up: false, sends: false);
        desk.Ticks(50, up: true); // the alert fired while Prometheus was responsible for sending
        Assert.Empty(_told.All);
    }

    /// <summary>When Prometheus takes over, it restarts the rule's "for" duration. The alert must keep firing until
    /// then.</summary>
    [Fact]
    public void WhenScrapesReturnWhatFiresIsHandedOverAndNothingNewIsTold()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start);
        desk.Ticks(10, up: false);
        Assert.NotEmpty(_told.All);
        _told.All.Clear();
        desk.Ticks(60, up: false, sends: false);
        // The alert is resent every minute for the rule's "for" (30 s), plus its lookback (1 min), plus 2 min.
        Assert.Equal(3, _told.All.Count);
        Assert.All(_told.All, one => Assert.False(one.Message.Resolved));
        Assert.True(_told.All[^1].Message.EndsAt - AlertHarness.Start > TimeSpan.FromSeconds(100 + 30));

        _told.All.Clear();
        desk.Ticks(10, up: false); // scrapes stop again
        Assert.Equal(2, _told.All.Count);
        Assert.Equal(AlertHarness.Start.AddSeconds(40), _told.All[0].Message.StartsAt);
    }

    [Fact]
    public void AHundredKillsAtAnyMomentLoseNothingAndInventNothing()
    {
        var random = new Random(14);
        for (var kill = 0; kill < 100; kill++)
        {
            using var folder = new TempFolder();
            var told = new ReceivedAlerts();
            var wall = AlertHarness.Start;
            var desk = new AlertHarness(told, AlertHarness.Start, folder.Path);
            var firesFrom = random.Next(1, 30);
            var endsAt = random.Next(60, 90);
            var last = 130;
            var kills = Enumerable.Range(0, 3).Select(_ => random.Next(1, last)).ToHashSet();
            for (var tick = 0; tick < last; tick++)
            {
                if (kills.Contains(tick))
                {
                    desk.Kill();
                    wall = desk.Wall.AddSeconds(random.Next(1, 30));
                    desk = new AlertHarness(told, wall, folder.Path);
                    desk.Tick(up: null); // nothing was polled yet
                }
                desk.Tick(up: tick < firesFrom || tick >= endsAt);
            }
            var firing = told.All.Where(one => !one.Message.Resolved).ToList();
            Assert.Single(firing.Select(one => one.Message.StartsAt).Distinct());
            // The alert is always resent before it would expire, and is never resolved while the fault lasts.
            foreach (var (one, next) in firing.Zip(firing.Skip(1)))
            {
                Assert.True(next.At <= one.Message.EndsAt, $"{kill}: silent from {one.At:T} to {next.At:T}");
            }
            desk.Kill();
            var ended = told.All.FindIndex(one => one.Message.Resolved);
            Assert.True(ended >= 0, $"{kill}: its end was not sent");
            Assert.All(
                told.All.Skip(ended),
                one => Assert.True(one.Message.Resolved, $"{kill}: sent again after its end")
            );
            Assert.True(told.All[ended].At >= AlertHarness.Start.AddSeconds(endsAt * 10), $"{kill}: ended too early");
        }
    }

    /// <summary>Until the first poll after a restart, there is no data to render annotations from.</summary>
    [Fact]
    public void AfterARestartTheTextsAreThoseOfBefore()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(10, up: false);
        desk.Kill();
        var file = Path.Combine(_folder.Path, "alerts.json");
        File.WriteAllText(
            file,
            File.ReadAllText(file).Replace("m of a is down, eu1", "as it was told", StringComparison.Ordinal)
        );
        _told.All.Clear();
        desk = new AlertHarness(_told, desk.Wall.AddMinutes(3), _folder.Path); // longer than the lookback
        desk.Tick(up: null);
        Assert.Equal("as it was told", Assert.Single(_told.All).Message.Annotations.Single().Value);
        desk.Ticks(6, up: false);
        Assert.Equal("m of a is down, eu1", _told.All[^1].Message.Annotations.Single().Value);
    }

    /// <summary>Only a leader lists the voters, and without a quorum there is no leader. The recording rule keeps the
    /// last known voters, and that value must survive a restart.</summary>
    [Fact]
    public void ARestartForgetsNothingThatARecordingRemembers()
    {
        const string Rules = """
            groups:
            - name: test
              rules:
              - record: peer:voter:last
                expr: |
                  max by (cluster, peer) (last_over_time(voter[1m]))
                  or last_over_time(peer:voter:last[5m]) unless on (cluster) last_over_time(voter[1m])
              - alert: ClustermgrQuorumLost
                expr: |
                  count by (cluster) (peer:voter:last == 1) > 1
                  and on (cluster) max by (cluster) (last_over_time(up[1m])) == 0
                for: 30s
            """;
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path, Rules)
        {
            Lines = "voter{cluster=\"a\",peer=\"1\"} 1\nvoter{cluster=\"a\",peer=\"2\"} 1\n",
        };
        desk.Ticks(6, up: true);
        desk.Lines = "";
        desk.Ticks(60, up: false);
        Assert.Equal(AlertState.Firing, Assert.Single(desk.Active).State);
        desk.Kill();
        desk = new AlertHarness(_told, desk.Wall, _folder.Path, Rules);
        desk.Tick(up: null);
        desk.Ticks(60, up: false); // much longer than a restored alert is kept without data
        Assert.DoesNotContain(_told.All, one => one.Message.Resolved);
        Assert.Equal(AlertState.Firing, Assert.Single(desk.Active).State);
        desk.Ticks(3, up: true);
        Assert.True(_told.All[^1].Message.Resolved);
    }

    /// <summary>The alert must not expire in Alertmanager while the exporter is down and cannot check the
    /// cluster.</summary>
    [Fact]
    public void WhatFiresGoesOnOverAnHourWithoutTheExporter()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(10, up: false);
        desk.Kill();
        var last = _told.All[^1];
        Assert.Equal(TimeSpan.FromHours(1), last.Message.EndsAt - last.At);
        _told.All.Clear();

        desk = new AlertHarness(_told, last.At.AddMinutes(50), _folder.Path);
        desk.Tick(up: null);
        Assert.Equal(last.Message.StartsAt, Assert.Single(_told.All).Message.StartsAt);
        _told.All.Clear();
        desk.Ticks(400, up: true);
        Assert.All(_told.All, one => Assert.True(one.Message.Resolved));
        Assert.InRange((_told.All[^1].At - _told.All[0].At).TotalMinutes, 14, 15);
    }

    [Fact]
    public void ARestartDoesNotWaitAgain()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(3, up: false);
        desk.Kill();
        desk = new AlertHarness(_told, desk.Wall, _folder.Path);
        desk.Tick(up: null);
        Assert.Single(_told.All); // the rule's one-minute lookback covers the missing sample
        desk.Tick(up: false);
        Assert.Single(_told.All);
    }

    /// <summary>An alert that had resolved before the restart starts again as pending.</summary>
    [Fact]
    public void AnAlertThatHadEndedIsNotContinuedWithItsCondition()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(10, up: false);
        desk.Tick(up: true);
        desk.Kill();

        desk = new AlertHarness(_told, desk.Wall, _folder.Path, WithCondition);
        desk.Tick(up: false);

        Assert.Equal(AlertState.Pending, desk.Active.Single(alert => alert.Labels["condition"] == "down").State);
    }

    /// <summary>Versions before 1.0 saved alerts without the "condition" label.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(10)] // the alert is already firing
    public void AnAlertGoesOnThatWasSavedWithoutItsCondition(int ticks)
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(ticks, up: false);
        desk.Kill();
        _told.All.Clear();

        desk = new AlertHarness(_told, desk.Wall, _folder.Path, WithCondition);
        desk.Tick(up: false);

        var alert = Assert.Single(desk.Active);
        Assert.Equal((AlertState.Firing, "down"), (alert.State, alert.Labels["condition"]));
        Assert.Equal(["down"], _told.All.Where(one => !one.Message.Resolved).Select(GetCondition));
        // The alert without the label must be resolved, or Alertmanager would show both alerts for an hour.
        Assert.Equal(ticks == 10 ? [""] : [], _told.All.Where(one => one.Message.Resolved).Select(GetCondition));
    }

    private static string GetCondition((DateTimeOffset At, AlertMessage Message) one) =>
        one.Message.Labels.ToDictionary().GetValueOrDefault("condition", "");

    [Theory]
    [InlineData(-3600)]
    [InlineData(3600)]
    public void AClockThatIsSetEndsNothingAndFiresNothingEarlier(int seconds)
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(2, up: false);
        desk.Wall += TimeSpan.FromSeconds(seconds);
        desk.Tick(up: false);
        Assert.Empty(_told.All); // 30 s have not passed
        desk.Ticks(20, up: false);
        Assert.All(_told.All, one => Assert.False(one.Message.Resolved));
        Assert.Single(_told.All.Select(one => one.Message.StartsAt).Distinct());

        // The alert also keeps firing if the clock is set back during a restart.
        desk.Kill();
        desk = new AlertHarness(_told, desk.Wall.AddHours(-1), _folder.Path);
        _told.All.Clear();
        desk.Tick(up: null);
        desk.Ticks(3, up: false);
        Assert.NotEmpty(_told.All);
        Assert.All(_told.All, one => Assert.False(one.Message.Resolved));
    }

    [Theory]
    [InlineData("{", "*")]
    [InlineData("{\"version\": 2, \"alerts\": [], \"told\": {}}", "it is of version 2, this program writes version 1")]
    [InlineData("{\"version\": 1}", "*")]
    [InlineData("[]", "*")]
    [InlineData("null", "*")]
    [InlineData(
        "{\"version\": 1, \"savedAt\": \"2026-11-30T00:00:00Z\", \"sends\": true, \"alerts\": [{\"labels\": {}}], \"told\": {}}",
        "*"
    )]
    public void AFileThatIsNoGoodIsToldAndReplaced(string text, string reason)
    {
        _folder.Write("alerts.json", text);
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        var line = Assert.Single(_log.Lines);
        Assert.StartsWith(
            $"Warning: {Path.Combine(_folder.Path, "alerts.json")} cannot be used: ",
            line,
            StringComparison.Ordinal
        );
        Assert.Contains(reason.TrimEnd('*'), line, StringComparison.Ordinal);
        desk.Ticks(5, up: false);
        Assert.Single(_told.All);
        Assert.Contains(
            "\"ClustermgrDown\"",
            File.ReadAllText(Path.Combine(_folder.Path, "alerts.json")),
            StringComparison.Ordinal
        );
    }

    /// <summary>The JSON is in the format of the first release that wrote alerts.json.</summary>
    [Fact]
    public void AFileOfVersionOneOpensWhole()
    {
        _folder.Write(
            "alerts.json",
            """
            {
              "version": 1,
              "savedAt": "2026-11-30T00:10:00.0000000+00:00",
              "sends": true,
              "alerts": [
                {
                  "labels": { "alertname": "ClustermgrDown", "cluster": "a", "member": "m", "severity": "page" },
                  "state": "Firing",
                  "activeAt": "2026-11-30T00:05:00.0000000+00:00",
                  "value": 0,
                  "startsAt": "2026-11-30T00:05:30.0000000+00:00",
                  "offered": true,
                  "texts": { "summary": "m of a is down, eu1" }
                }
              ],
              "memory": [ { "metric": "peer:voter:last", "labels": { "cluster": "a", "peer": "1" }, "value": 1 } ],
              "told": { "test": [ "{alertname=\u0022ClustermgrDown\u0022}" ] }
            }
            """
        );
        var desk = new AlertHarness(_told, AlertHarness.Start.AddMinutes(11), _folder.Path);
        desk.Tick(up: null);

        Assert.Empty(_log.Lines);
        var told = Assert.Single(_told.All).Message;
        Assert.Equal(AlertHarness.Start.AddMinutes(5).AddSeconds(30), told.StartsAt);
        Assert.Equal("m of a is down, eu1", told.Annotations.Single().Value);
        desk.Ticks(30, up: false);
        Assert.Single(_told.All.Select(one => one.Message.StartsAt).Distinct());
    }

    [Fact]
    public void WhatIsOldIsNoNews()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(10, up: false);
        desk.Kill();
        _told.All.Clear();
        // After three days, the alert has long expired in Alertmanager, and the fault has been fixed.
        desk = new AlertHarness(_told, desk.Wall.AddDays(3), _folder.Path);
        desk.Tick(up: null);
        desk.Ticks(20, up: true);
        Assert.Empty(_told.All);
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void TwoWithOneFolderDoNotEndEachOthersPages()
    {
        using var held = File.Create(Path.Combine(_folder.Path, "alerts.lock"));
        using var storage = new StorageDirectory(_folder.Path, _told.Log);
        Assert.False(new AlertStateFile(storage).IsWritable);
        Assert.Contains("is another exporter using it?", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public void AnEndIsToldWithTheTextsOfTheIncidentAndNeverBeforeItsBeginning()
    {
        var desk = new AlertHarness(_told, AlertHarness.Start);
        desk.Ticks(10, up: false);
        desk.Wall -= TimeSpan.FromHours(1);
        desk.Ticks(10, up: false);
        desk.Ticks(2, up: true);
        Assert.True(_told.All[^1].Message.Resolved);
        Assert.All(
            _told.All,
            one =>
            {
                Assert.Equal("m of a is down, eu1", one.Message.Annotations.Single().Value);
                Assert.True(one.Message.StartsAt <= one.Message.EndsAt);
            }
        );
    }

    [Fact]
    public void ADiskThatIsFullCostsTheStateAndNotTheAlerts()
    {
        // A directory in place of the temporary file makes the write fail, even for root.
        Directory.CreateDirectory(Path.Combine(_folder.Path, "alerts.json.new"));
        var desk = new AlertHarness(_told, AlertHarness.Start, _folder.Path);
        desk.Ticks(10, up: false);
        Assert.NotEmpty(_told.All);
        Assert.False(File.Exists(Path.Combine(_folder.Path, "alerts.json")));
    }
}
