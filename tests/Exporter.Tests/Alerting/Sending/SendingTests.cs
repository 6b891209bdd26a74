using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Tests.Alerting.Sending;

/// <summary>Tests when the exporter sends alerts, including across restarts and wall-clock changes.</summary>
public sealed class SendingTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly RecordedLog _log = new();
    private readonly SendLog _sent;

    public SendingTests() => _sent = new() { Log = _log.Logger };

    public void Dispose() => _folder.Dispose();

    private static string WithCondition =>
        AlertHarness
            .Rule.Replace("expr: ", "expr: label_replace(", StringComparison.Ordinal)
            .Replace("== 0", "== 0, 'condition', 'down', '', '')", StringComparison.Ordinal);

    [Fact]
    public void FiringAlertIsResentEveryMinuteAndResolvedAlertFor15Minutes()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start);
        harness.Ticks(3, up: false);
        Assert.Empty(_sent.All);
        Assert.Equal(AlertState.Pending, Assert.Single(harness.Active).State);
        harness.Ticks(13, up: false);
        Assert.Equal(["00:00:40", "00:01:40", "00:02:40"], _sent.All.Select(sent => $"{sent.At - AlertHarness.Start}"));
        Assert.All(_sent.All, sent =>
        {
            Assert.Equal(TimeSpan.FromMinutes(4), sent.Message.EndsAt - sent.At);
            Assert.Equal(AlertHarness.Start.AddSeconds(40), sent.Message.StartsAt);
            Assert.Equal("m of a is down, eu1", sent.Message.Annotations.Single().Value);
            Assert.Equal("http://exporter:19998/?cluster=a", sent.Message.GeneratorUrl);
            Assert.Equal(
                "alertname=ClustermgrDown cluster=a member=m severity=page site=eu1",
                string.Join(' ', sent.Message.Labels.Select(label => $"{label.Key}={label.Value}"))
            );
        });

        _sent.All.Clear();
        harness.Ticks(130, up: true);
        Assert.Equal(16, _sent.All.Count); // at once, and every minute for 15 minutes
        Assert.All(_sent.All, sent => Assert.True(sent.Message.Resolved));
        Assert.Single(_sent.All.Select(sent => sent.Message.EndsAt).Distinct());
        Assert.Equal(_sent.All[0].At, _sent.All[0].Message.EndsAt);
        Assert.Empty(harness.Active);
    }

    [Fact]
    public void StatusPageShowsTheSameSummaryAsTheSentAlert()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start);
        harness.Ticks(5, up: false);

        Assert.Equal("m of a is down, eu1", Assert.Single(harness.Shown).Summary);
        Assert.Equal("m of a is down, eu1", Assert.Single(_sent.All).Message.Annotations.Single().Value);
    }

    /// <summary>The links must work without configuration, although the exporter's own series have no instance
    /// label.</summary>
    [Fact]
    public void AlertLinksPointToThisExporterByDefault()
    {
        const string Links = """

                  runbook_url: '{{ with $externalLabels.docs_url }}{{ . }}{{ end }}/runbooks.md#down'
                  dashboard_url: '{{ with query "up" }}http://{{ . | first | label "instance" }}/?cluster=a{{ end }}'
            """;
        var harness = new AlertHarness(_sent, AlertHarness.Start, rules: AlertHarness.Rule + Links);
        harness.Ticks(5, up: false);
        var annotations = Assert.Single(_sent.All).Message.Annotations.ToDictionary();
        Assert.Equal("http://exporter:19998/runbooks.md#down", annotations["runbook_url"]);
        Assert.Equal("http://exporter:19998/?cluster=a", annotations["dashboard_url"]);
    }

    [Fact]
    public void ResolutionIsNotSentForAnAlertThatWasNeverDelivered()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start);
        harness.Ticks(3, up: false);
        harness.Ticks(50, up: true); // the alert was only pending
        harness.Ticks(9, up: false, sends: false);
        harness.Ticks(50, up: true); // the alert fired while Prometheus was responsible for sending
        Assert.Empty(_sent.All);
    }

    /// <summary>When Prometheus takes over, it restarts the rule's "for" duration. The alert must keep firing until
    /// then.</summary>
    [Fact]
    public void ExporterHandsFiringAlertsOverToPrometheusWhenScrapesResume()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start);
        harness.Ticks(10, up: false);
        Assert.NotEmpty(_sent.All);
        _sent.All.Clear();
        harness.Ticks(60, up: false, sends: false);
        // The alert is resent every minute for the rule's "for" (30 s), plus its lookback (1 min), plus 2 min.
        Assert.Equal(3, _sent.All.Count);
        Assert.All(_sent.All, sent => Assert.False(sent.Message.Resolved));
        Assert.True(_sent.All[^1].Message.EndsAt - AlertHarness.Start > TimeSpan.FromSeconds(100 + 30));

        _sent.All.Clear();
        harness.Ticks(10, up: false); // scrapes stop again
        Assert.Equal(2, _sent.All.Count);
        Assert.Equal(AlertHarness.Start.AddSeconds(40), _sent.All[0].Message.StartsAt);
    }

    [Fact]
    public void RandomRestartsNeitherDropNorDuplicateAnAlert()
    {
        var random = new Random(14);
        for (var kill = 0; kill < Sweep.Choose(8, 100); kill++)
        {
            using var folder = new TempFolder();
            var received = new SendLog();
            var wall = AlertHarness.Start;
            var harness = new AlertHarness(received, AlertHarness.Start, folder.Path);
            var firesFrom = random.Next(1, 30);
            var endsAt = random.Next(60, 90);
            var last = 130;
            var kills = Enumerable.Range(0, 3).Select(_ => random.Next(1, last)).ToHashSet();
            for (var tick = 0; tick < last; tick++)
            {
                if (kills.Contains(tick))
                {
                    harness.Kill();
                    wall = harness.Wall.AddSeconds(random.Next(1, 30));
                    harness = new AlertHarness(received, wall, folder.Path);
                    harness.Tick(up: null); // nothing was polled yet
                }
                harness.Tick(up: tick < firesFrom || tick >= endsAt);
            }
            var firing = received.All.Where(sent => !sent.Message.Resolved).ToList();
            Assert.Single(firing.Select(sent => sent.Message.StartsAt).Distinct());
            // The alert is always resent before it would expire, and is never resolved while the fault lasts.
            foreach (var (previous, next) in firing.Zip(firing.Skip(1)))
            {
                Assert.True(next.At <= previous.Message.EndsAt, $"{kill}: silent from {previous.At:T} to {next.At:T}");
            }
            harness.Kill();
            var ended = received.All.FindIndex(sent => sent.Message.Resolved);
            Assert.True(ended >= 0, $"{kill}: its end was not sent");
            Assert.All(received.All.Skip(ended), sent =>
                Assert.True(sent.Message.Resolved, $"{kill}: sent again after its end")
            );
            Assert.True(
                received.All[ended].At >= AlertHarness.Start.AddSeconds(endsAt * 10),
                $"{kill}: ended too early"
            );
        }
    }

    /// <summary>Until the first poll after a restart, there is no data to render annotations from.</summary>
    [Fact]
    public void SavedAnnotationsAreSentUntilTheFirstPollAfterARestart()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(10, up: false);
        harness.Kill();
        var file = Path.Combine(_folder.Path, "alerts.json");
        File.WriteAllText(
            file,
            File.ReadAllText(file).Replace("m of a is down, eu1", "as it was told", StringComparison.Ordinal)
        );
        _sent.All.Clear();
        harness = new AlertHarness(_sent, harness.Wall.AddMinutes(3), _folder.Path); // longer than the lookback
        harness.Tick(up: null);
        Assert.Equal("as it was told", Assert.Single(_sent.All).Message.Annotations.Single().Value);
        harness.Ticks(6, up: false);
        Assert.Equal("m of a is down, eu1", _sent.All[^1].Message.Annotations.Single().Value);
    }

    /// <summary>Only a leader lists the voters, and without a quorum there is no leader. The recording rule keeps the
    /// last known voters, and that value must survive a restart.</summary>
    [Fact]
    public void RecordingRuleValuesSurviveARestart()
    {
        const string Rules = """
            groups:
            - name: test
              rules:
              - record: peer:voter:last
                expr: |
                  max by (cluster, peer) (last_over_time(voter[1m]))
                  or last_over_time(peer:voter:last[5m]) unless on (cluster) last_over_time(voter[1m])
              - alert: ClustermgrNoQuorum
                expr: |
                  count by (cluster) (peer:voter:last == 1) > 1
                  and on (cluster) max by (cluster) (last_over_time(up[1m])) == 0
                for: 30s
            """;
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path, Rules)
        {
            Lines = "voter{cluster=\"a\",peer=\"1\"} 1\nvoter{cluster=\"a\",peer=\"2\"} 1\n",
        };
        harness.Ticks(6, up: true);
        harness.Lines = "";
        harness.Ticks(60, up: false);
        Assert.Equal(AlertState.Firing, Assert.Single(harness.Active).State);
        harness.Kill();
        harness = new AlertHarness(_sent, harness.Wall, _folder.Path, Rules);
        harness.Tick(up: null);
        harness.Ticks(60, up: false); // much longer than a restored alert is kept without data
        Assert.DoesNotContain(_sent.All, sent => sent.Message.Resolved);
        Assert.Equal(AlertState.Firing, Assert.Single(harness.Active).State);
        harness.Ticks(3, up: true);
        Assert.True(_sent.All[^1].Message.Resolved);
    }

    /// <summary>The alert must not expire in Alertmanager while the exporter is down and cannot check the
    /// cluster.</summary>
    [Fact]
    public void FiringAlertSurvivesAnExporterOutageOfUpToAnHour()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(10, up: false);
        harness.Kill();
        var last = _sent.All[^1];
        Assert.Equal(TimeSpan.FromHours(1), last.Message.EndsAt - last.At);
        _sent.All.Clear();

        harness = new AlertHarness(_sent, last.At.AddMinutes(50), _folder.Path);
        harness.Tick(up: null);
        Assert.Equal(last.Message.StartsAt, Assert.Single(_sent.All).Message.StartsAt);
        _sent.All.Clear();
        harness.Ticks(400, up: true);
        Assert.All(_sent.All, sent => Assert.True(sent.Message.Resolved));
        Assert.InRange((_sent.All[^1].At - _sent.All[0].At).TotalMinutes, 14, 15);
    }

    [Fact]
    public void PendingAlertKeepsItsElapsedTimeAcrossARestart()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(3, up: false);
        harness.Kill();
        harness = new AlertHarness(_sent, harness.Wall, _folder.Path);
        harness.Tick(up: null);
        Assert.Single(_sent.All); // the rule's one-minute lookback covers the missing sample
        harness.Tick(up: false);
        Assert.Single(_sent.All);
    }

    /// <summary>An alert that had resolved before the restart starts again as pending.</summary>
    [Fact]
    public void ResolvedAlertIsNotRestoredAsFiringWhenItsRuleGainsAConditionLabel()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(10, up: false);
        harness.Tick(up: true);
        harness.Kill();

        harness = new AlertHarness(_sent, harness.Wall, _folder.Path, WithCondition);
        harness.Tick(up: false);

        Assert.Equal(AlertState.Pending, harness.Active.Single(alert => alert.Labels["condition"] == "down").State);
    }

    /// <summary>Versions before 1.0 saved alerts without the "condition" label.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(10)] // the alert is already firing
    public void AlertSavedWithoutAConditionLabelIsRestoredWithTheLabel(int ticks)
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(ticks, up: false);
        harness.Kill();
        _sent.All.Clear();

        harness = new AlertHarness(_sent, harness.Wall, _folder.Path, WithCondition);
        harness.Tick(up: false);

        var alert = Assert.Single(harness.Active);
        Assert.Equal((AlertState.Firing, "down"), (alert.State, alert.Labels["condition"]));
        Assert.Equal(["down"], _sent.All.Where(sent => !sent.Message.Resolved).Select(GetCondition));
        // The alert without the label must be resolved, or Alertmanager would show both alerts for an hour.
        Assert.Equal(ticks == 10 ? [""] : [], _sent.All.Where(sent => sent.Message.Resolved).Select(GetCondition));
    }

    private static string GetCondition((DateTimeOffset At, AlertMessage Message) sent) =>
        sent.Message.Labels.ToDictionary().GetValueOrDefault("condition", "");

    [Theory]
    [InlineData(-3600)]
    [InlineData(3600)]
    public void WallClockChangeNeitherResolvesAnAlertNorFiresItEarly(int seconds)
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(2, up: false);
        harness.Wall += TimeSpan.FromSeconds(seconds);
        harness.Tick(up: false);
        Assert.Empty(_sent.All); // 30 s have not passed
        harness.Ticks(20, up: false);
        Assert.All(_sent.All, sent => Assert.False(sent.Message.Resolved));
        Assert.Single(_sent.All.Select(sent => sent.Message.StartsAt).Distinct());

        // The alert also keeps firing if the clock is set back during a restart.
        harness.Kill();
        harness = new AlertHarness(_sent, harness.Wall.AddHours(-1), _folder.Path);
        _sent.All.Clear();
        harness.Tick(up: null);
        harness.Ticks(3, up: false);
        Assert.NotEmpty(_sent.All);
        Assert.All(_sent.All, sent => Assert.False(sent.Message.Resolved));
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
    public void InvalidStateFileIsLoggedAndReplaced(string text, string reason)
    {
        _folder.Write("alerts.json", text);
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        var line = Assert.Single(_log.Lines);
        Assert.StartsWith(
            $"Warning: {Path.Combine(_folder.Path, "alerts.json")} cannot be used: ",
            line,
            StringComparison.Ordinal
        );
        Assert.Contains(reason.TrimEnd('*'), line, StringComparison.Ordinal);
        harness.Ticks(5, up: false);
        Assert.Single(_sent.All);
        Assert.Contains(
            "\"ClustermgrDown\"",
            File.ReadAllText(Path.Combine(_folder.Path, "alerts.json")),
            StringComparison.Ordinal
        );
    }

    /// <summary>The JSON is in the format of the first release that wrote alerts.json.</summary>
    [Fact]
    public void StateFileOfVersionOneIsRestored()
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
        var harness = new AlertHarness(_sent, AlertHarness.Start.AddMinutes(11), _folder.Path);
        harness.Tick(up: null);

        Assert.Empty(_log.Lines);
        var received = Assert.Single(_sent.All).Message;
        Assert.Equal(AlertHarness.Start.AddMinutes(5).AddSeconds(30), received.StartsAt);
        Assert.Equal("m of a is down, eu1", received.Annotations.Single().Value);
        harness.Ticks(30, up: false);
        Assert.Single(_sent.All.Select(sent => sent.Message.StartsAt).Distinct());
    }

    [Fact]
    public void AlertsInAnOutdatedStateFileAreNotSent()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(10, up: false);
        harness.Kill();
        _sent.All.Clear();
        // After three days, the alert has long expired in Alertmanager, and the fault has been fixed.
        harness = new AlertHarness(_sent, harness.Wall.AddDays(3), _folder.Path);
        harness.Tick(up: null);
        harness.Ticks(20, up: true);
        Assert.Empty(_sent.All);
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void StateFileIsNotWritableWhileAnotherExporterHoldsTheLock()
    {
        using var held = File.Create(Path.Combine(_folder.Path, "alerts.lock"));
        using var storage = new StorageDirectory(_folder.Path, _sent.Log);
        Assert.False(new AlertStateFile(storage).IsWritable);
        Assert.Contains("is being used by another process", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public void ResolvedAlertKeepsItsAnnotationsAndNeverEndsBeforeItStarts()
    {
        var harness = new AlertHarness(_sent, AlertHarness.Start);
        harness.Ticks(10, up: false);
        harness.Wall -= TimeSpan.FromHours(1);
        harness.Ticks(10, up: false);
        harness.Ticks(2, up: true);
        Assert.True(_sent.All[^1].Message.Resolved);
        Assert.All(_sent.All, sent =>
        {
            Assert.Equal("m of a is down, eu1", sent.Message.Annotations.Single().Value);
            Assert.True(sent.Message.StartsAt <= sent.Message.EndsAt);
        });
    }

    [Fact]
    public void AlertsAreSentEvenWhenTheStateFileCannotBeWritten()
    {
        // A directory in place of the temporary file makes the write fail, even for root.
        Directory.CreateDirectory(Path.Combine(_folder.Path, "alerts.json.new"));
        var harness = new AlertHarness(_sent, AlertHarness.Start, _folder.Path);
        harness.Ticks(10, up: false);
        Assert.NotEmpty(_sent.All);
        Assert.False(File.Exists(Path.Combine(_folder.Path, "alerts.json")));
    }
}
