using System.Diagnostics;

namespace ClustermgrExporter.EndToEnd;

/// <summary>Replays the pages of the golden incidents to a real Alertmanager with the README's route, ten times as
/// fast as they happened. Each incident is a cluster of its own.</summary>
public sealed partial class PagerSequenceTests
{
    private const int Speed = 10;

    /// <summary>Prometheus repeats a resolved alert every 70 s, for 15 minutes.</summary>
    private static readonly int[] ResendDelays = [.. Enumerable.Range(0, 13).Select(resend => resend * 70)];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task AlertmanagerDeliversTheRecordedNotificationsOfEveryGoldenIncident()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        var incidents = Directory
            .GetFiles(Path.Combine(ProgramUnderTest.Repository, "tests/Exporter.Scenarios/Golden/notifications"))
            .ToDictionary(
                file => Path.GetFileNameWithoutExtension(file),
                file => File.ReadLines(file).Where(line => line[0] != '#').Select(line => line.Split(" | ")).ToList()
            );
        var expected = incidents
            .SelectMany(incident => incident.Value.Where(IsNotification), (incident, row) => (incident.Key, row))
            .ToList();
        using var receiver = new WebhookReceiver();
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            ShippedAlerts.Replace(
                ShippedAlerts.ReadmeAlertmanager(receiver.Root),
                ("group_interval: 90s", $"group_wait: {30 / Speed}s, group_interval: {90 / Speed}s", 1)
            ),
            Ct
        );
        using var http = new HttpClient { BaseAddress = alertmanager.Url };

        var (start, watch) = (DateTimeOffset.UtcNow, Stopwatch.StartNew());
        var posts = incidents.SelectMany(incident =>
            incident.Value.Where(row => !IsNotification(row)).SelectMany(row => CreatePosts(incident.Key, row, start))
        );
        foreach (var batch in posts.GroupBy(post => post.Second).OrderBy(batch => batch.Key))
        {
            await Task.Delay(
                TimeSpan.FromSeconds(Math.Max(0, ((double)batch.Key / Speed) - watch.Elapsed.TotalSeconds)),
                Ct
            );
            // A slow machine posts late. Alertmanager would then skip group_wait.
            foreach (var post in batch.Where(post => (DateTimeOffset)post.Alert["endsAt"]! > DateTimeOffset.UtcNow))
            {
                post.Alert["startsAt"] = DateTimeOffset.UtcNow;
            }
            var alerts = new JsonArray([.. batch.Select(post => post.Alert)]).ToJsonString();
            using var body = new StringContent(alerts, Encoding.UTF8, "application/json");
            (await http.PostAsync("/api/v2/alerts", body, Ct)).EnsureSuccessStatusCode();
        }

        Assert.NotEmpty(expected);
        var received = receiver.All.Where(sent => sent.Receiver == ShippedAlerts.Pager).ToList();
        Assert.Equal(
            expected.Select(sent => $"{sent.Key} {sent.row[1]}").Order(StringComparer.Ordinal),
            received.Select(sent => $"{sent.Cluster} {sent.Status}").Order(StringComparer.Ordinal)
        );

        // Alertmanager has its own order for the alerts of one notification.
        Assert.Empty(
            expected
                .Select(sent => $"{sent.Key} {sent.row[1]} {sent.row[2]}")
                .Except(
                    from sent in received
                    from alert in sent.Alerts
                    select $"{sent.Cluster} {sent.Status} {alert.Annotations["summary"]}"
                )
        );
    }

    private static bool IsNotification(string[] row) => row[1] is "firing" or "resolved";

    /// <param name="row">First second, last second, alert, labels, first title, last title.</param>
    private static IEnumerable<(int Second, JsonNode Alert)> CreatePosts(
        string cluster,
        string[] row,
        DateTimeOffset start
    )
    {
        var from = int.Parse(row[0], CultureInfo.InvariantCulture);
        return int.TryParse(row[1], CultureInfo.InvariantCulture, out var to)
            ? [(from, Create(row[4], null)), .. ResendDelays.Select(delay => (to + delay, Create(row[5], to)))]
            : [(from, Create(row[4], null))];

        JsonNode Create(string title, int? end)
        {
            var labels = new JsonObject { ["alertname"] = AlertNames.Long(row[2]), ["severity"] = "critical" };
            foreach (Match label in Label().Matches(row[3]))
            {
                labels[label.Groups[1].Value] = label.Groups[2].Value;
            }
            labels["cluster"] = cluster;
            return new JsonObject
            {
                ["labels"] = labels,
                ["annotations"] = new JsonObject { ["summary"] = title },
                ["startsAt"] = start.AddSeconds((double)from / Speed),
                ["endsAt"] = end is { } second ? start.AddSeconds((second - 1.0) / Speed) : start.AddHours(1),
            };
        }
    }

    [GeneratedRegex("""(\w+)="([^"]*)""")]
    private static partial Regex Label();
}
