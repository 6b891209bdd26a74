namespace ClustermgrExporter.EndToEnd;

/// <summary>The exploration of sidecars relies on a fake Alertmanager, which must merge alerts as a real one does.
/// </summary>
public sealed class AlertMergeTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    /// <summary>All times are whole hours away from now, so a slow machine changes no result.</summary>
    [Fact, Trait(Tier.Name, Tier.Ci)]
    public async Task TheFakeAlertmanagerKeepsTheSameAlertsWithTheSameTimes()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        await using var real = await AlertmanagerProcess.StartAsync(
            "{ route: { receiver: none }, receivers: [{ name: none }] }",
            Ct
        );
        using var http = new HttpClient { BaseAddress = real.Url };
        var fake = new FakeAlertmanager(TimeProvider.System);
        var now = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        var random = new Random(1);
        int[] hours = [-4, -3, -2, -1, 1, 2, 3];

        for (var post = 0; post < 200; post++)
        {
            var alert = new JsonObject
            {
                ["labels"] = new JsonObject { ["alertname"] = $"A{post / 5}" },
                ["startsAt"] = $"{now.AddHours(hours[random.Next(5)]):O}",
                ["endsAt"] = $"{now.AddHours(hours[random.Next(hours.Length)]):O}",
            };
            using var body = new StringContent($"[{alert}]", Encoding.UTF8, "application/json");
            using var response = await http.PostAsync("/api/v2/alerts", body, Ct);

            Assert.Equal(response.IsSuccessStatusCode, fake.Take(alert));
            var listed = JsonNode.Parse(await http.GetStringAsync("/api/v2/alerts", Ct))!.AsArray();
            Assert.Equal(
                listed
                    .Select(one =>
                        (
                            $"alertname={one!["labels"]!["alertname"]}",
                            ((DateTimeOffset)one["startsAt"]!, (DateTimeOffset)one["endsAt"]!)
                        )
                    )
                    .Order(),
                fake.Firing.Select(key => (key, fake.GetTimes(key))).Order()
            );
        }
    }
}
