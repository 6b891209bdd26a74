namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>What the person on call gets: one page when an incident starts, another only when it gets worse, and one
/// "resolved" for each.</summary>
public sealed class NotificationSequenceTests
{
    /// <summary>The number of notifications of incidents with two faults.</summary>
    private static readonly Dictionary<string, (int Firing, int Resolved)> Pairs = new()
    {
        ["a-disk-fails-and-then-the-quorum-is-lost"] = (2, 2),
        ["a-proxy-dies-and-then-the-quorum-is-lost"] = (2, 2),
        ["a-proxy-dies-and-then-another-idc"] = (2, 2),
        ["a-proxy-dies-and-then-a-disk-hangs"] = (2, 2),
        ["the-quorum-is-lost-and-then-a-proxy-dies"] = (2, 2),
        ["an-idc-dies-and-then-a-follower"] = (1, 1),
        ["the-leader-loses-power-and-a-blobnode-dies"] = (2, 2),
        ["a-proxy-hangs-soon-after-a-lost-quorum"] = (2, 2),
        ["a-member-dies-soon-after-another-one-hung"] = (2, 2),
        ["a-disk-breaks-and-repair-is-off"] = (2, 2),
        ["two-disks-hang-and-writes-fail"] = (1, 1),
        ["writes-fail-soon-after-a-disk-paged-as-hung"] = (2, 1),
        ["writes-fail-long-after-a-disk-paged-as-hung"] = (2, 1),
        ["hung-disks-in-two-idcs-are-marked-broken"] = (1, 1),
        ["a-repair-lacks-a-host"] = (2, 0),
        // Clients fail for over ten minutes.
        ["a-leader-hangs"] = (2, 2),
    };

    private static readonly string[] SingleFaults =
    [
        "both-followers-killed",
        "an-idc-with-the-leading-scheduler-dies-for-three-minutes",
        "a-client-has-no-proxy",
        "a-proxy-hangs",
        "a-blobnode-hangs",
        "scenario-member-isolated",
        "the-machine-of-a-member-vanishes-and-clients-cannot-write",
        "a-partitioned-member-is-stopped",
        "the-access-service-is-dead",
        "an-access-service-is-hung-for-two-minutes",
        "a-disk-is-hung-and-then-marked-broken",
        "a-disk-returns-io-errors-and-its-repair-takes-long",
    ];

    public static TheoryData<string> Names =>
        [
            .. Incidents
                .All.Where(incident => incident is { Cause.Length: > 0, Also: null, StepSeconds: <= 15 })
                .Select(incident => incident.Name)
                .Union(SingleFaults)
                .Union(Pairs.Keys)
                .SampleEvery(13),
        ];

    [Theory]
    [MemberData(nameof(Names))]
    public void AnIncidentSendsTheRecordedNotifications(string name)
    {
        var incident = Incidents.Named(name);
        var pages = Matrix.Alone(incident).GetSentPages(Matrix.Rules);

        var seconds = (int)incident.Length.TotalSeconds + 150;
        var notifications = AlertmanagerModel.Recommended.Notify(pages, seconds).ToList();

        if (pages.Count > 0)
        {
            string[] lines =
            [
                "# notifications: second, status, title",
                .. notifications.Select(sent =>
                    $"{sent.At} | {(sent.IsFiring ? "firing" : "resolved")} | {sent.Title}"
                ),
                "# pages: first second, last second, alert, labels, first title, last title",
                .. pages.Select(page =>
                    $"{page.From} | {page.To} | {page.Alert} | {page.Labels} | {page.FirstTitle} | {page.LastTitle}"
                ),
            ];
            GoldenFile.AssertMatches(
                $"tests/Exporter.Scenarios/Golden/notifications/{name}.txt",
                string.Join('\n', lines) + "\n"
            );
        }
        var firing = notifications.Count(notification => notification.IsFiring);
        if (Pairs.TryGetValue(name, out var expected))
        {
            Assert.Equal(expected, (firing, notifications.Count - firing));
        }
        if (SingleFaults.Contains(name))
        {
            Assert.Equal(1, firing);
        }
    }

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData("0:00 host z1 off", "beside step=10")]
    [InlineData("2:00-2:20+0:30*14 writable 0", "beside")]
    [InlineData("0:00-8:00 writable 0", "")]
    public void FailingWritesNotifyOnce(string steps, string settings) =>
        Assert.Single(
            AlertmanagerModel.Recommended.Notify(
                PageRulesTests.Play(5, steps, settings).GetSentPages(Matrix.Rules),
                330
            )
        );
}
