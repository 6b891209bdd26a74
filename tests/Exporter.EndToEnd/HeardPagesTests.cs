namespace ClustermgrExporter.EndToEnd;

public sealed class HeardPagesTests
{
    /// <summary>In the test data, ";" separates notifications and a leading "-" marks a resolved alert.</summary>
    [Theory]
    [InlineData("-Old; New; -Old New; -New", "New; -New")]
    [InlineData("-Old New; New; -New", "New; -New")]
    [InlineData("New; -New; New", "New; -New; New")] // a premature resolution is kept
    [InlineData("New; New Other", "New; New Other")] // a second page is kept
    [InlineData("-Old", "")]
    public void NotificationFilterDropsDuplicatesAndAlertsResolvedBeforeTheIncident(
        string notifications,
        string heard
    ) => Assert.Equal(heard, Write(HeardPages.Select(Read(notifications))));

    private static IEnumerable<Notification> Read(string text) =>
        text.Split("; ")
            .Select(notification => notification.Split(' ').Select(ReadAlert).ToImmutableArray())
            .Select(alerts => new Notification(
                default,
                "pages",
                alerts.Any(alert => alert.Firing) ? "firing" : "resolved",
                "",
                "prod",
                alerts
            ));

    private static NotifiedAlert ReadAlert(string alert) =>
        new(
            alert.TrimStart('-'),
            alert[0] != '-',
            ImmutableDictionary<string, string>.Empty,
            ImmutableDictionary<string, string>.Empty
        );

    private static string Write(IEnumerable<Notification> heard) =>
        string.Join(
            "; ",
            heard.Select(notification =>
                string.Join(' ', notification.Alerts.Select(alert => $"{(alert.Firing ? "" : "-")}{alert.Name}"))
            )
        );
}
