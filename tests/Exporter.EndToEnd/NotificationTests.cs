using System.Collections.Concurrent;
using ClustermgrExporter.Alerting.Sending;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.EndToEnd;

/// <summary>Checks the messages that a real Alertmanager sends to the example receivers with the shipped
/// template.</summary>
[Trait(Tier.Name, Tier.Ci)]
public sealed class NotificationTests
{
    /// <summary>For each receiver: its host, the JSON fields that contain text, and the size limit of the last field in
    /// bytes.</summary>
    private static readonly (string Host, string[] Fields, int Limit)[] Receivers =
    [
        ("hooks.slack.com", ["attachments.0.title", "attachments.0.text"], 3000),
        ("events.pagerduty.com", ["payload.summary", "payload.custom_details.firing"], 4096),
        ("api.opsgenie.com", ["message", "description"], 15_000),
        ("mail.example.com", ["subject", "text"], 15_000),
        ("api.telegram.org", ["text"], 4096),
        ("qyapi.weixin.qq.com", ["text.content"], 2048),
    ];

    private readonly ConcurrentQueue<(string Path, JsonNode Body)> _posted = [];

    /// <summary>The rules supply the impact and the links. Only the texts are made longer.</summary>
    private readonly Dictionary<string, AlertMessage> _real = DirectAlerts.Play(
        Incidents.Named("repair-has-no-target")
    );

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EachReceiverGetsTheMostSevereIncidentWithinItsMessageSizeLimit()
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        await using var server = await LoopbackServer.StartAsync(ReceiveAsync, Ct);
        using var mail = new MailReceiver(
            (subject, text) =>
                _posted.Enqueue(("/mail.example.com", new JsonObject { ["subject"] = subject, ["text"] = text }))
        );
        await using var alertmanager = await AlertmanagerProcess.StartAsync(
            CreateConfig(server.Root, mail.Address),
            Ct
        );
        using var http = new HttpClient { BaseAddress = alertmanager.Url };

        var firing = await NotifyAsync(http, endsAt: "2999-01-01T00:00:00Z");
        var resolved = await NotifyAsync(http, endsAt: "2026-01-01T00:12:30Z");

        GoldenFile.AssertMatches("tests/Exporter.EndToEnd/notifications.txt", firing + resolved);
    }

    [Fact]
    public async Task AlertingTemplateCommandPrintsTheShippedTemplate()
    {
        var printed = await ExporterProcess.RunAsync(["alerting", "template"], Ct);

        Assert.Equal((0, await File.ReadAllTextAsync(GetShipped("clustermgr.tmpl"), Ct), ""), printed);
    }

    private static string GetShipped(string name) => Path.Combine(ProgramUnderTest.Repository, "alerts", name);

    private static string CreateConfig(Uri server, EndPoint mail) =>
        File.ReadAllText(GetShipped("receivers.example.yaml"))
            .Replace("mail.example.com:587", $"{mail}", StringComparison.Ordinal)
            .Replace("require_tls: true", "require_tls: false", StringComparison.Ordinal)
            .Replace("https://", $"{server}", StringComparison.Ordinal)
            .Replace("[clustermgr.tmpl]", $"['{GetShipped("clustermgr.tmpl")}']", StringComparison.Ordinal)
        + "route: { receiver: clustermgr-pages, group_by: [cluster], group_wait: 1s, group_interval: 1s }\n";

    /// <summary>Posts 50 alerts, the last with the highest impact, and returns the text that each receiver
    /// gets.</summary>
    private async Task<string> NotifyAsync(HttpClient http, string endsAt)
    {
        const string Title = "No client can write: blobnode <!channel>:8889 is down";
        _posted.Clear();
        var alerts = Enumerable
            .Range(1, 49)
            .Select(host =>
                CreateAlert(host % 2 == 0 ? "HostsDown" : "DiskBroken", $"{host}", "Degraded: a disk is broken")
            )
            .Append(CreateAlert("AllClientsFail", "", Title));
        (await http.PostAsync("/api/v2/alerts", JsonContent.Create(alerts), Ct)).EnsureSuccessStatusCode();
        var isResolved = endsAt.StartsWith("2026", StringComparison.Ordinal);
        var text = new StringBuilder();
        foreach (var (host, fields, limit) in Receivers)
        {
            // Opsgenie receives no text when an alert resolves, only a close request.
            if (isResolved && host == "api.opsgenie.com")
            {
                continue;
            }
            var texts = await Eventually.FindAsync(
                ExporterProcess.Patience,
                $"{host} is notified of all alerts",
                _ =>
                    Task.FromResult(
                        _posted
                            .Where(post => post.Path.StartsWith($"/{host}", StringComparison.Ordinal))
                            .Select(post => fields.Select(field => Read(post.Body, field)).ToList())
                            .FirstOrDefault(values =>
                                values[^1]
                                    .Contains(isResolved ? "Resolved after" : "50 alerts", StringComparison.Ordinal)
                            )
                    ),
                () => string.Join('\n', _posted),
                Ct
            );
            Assert.InRange(Encoding.UTF8.GetByteCount(texts[^1]), 1, limit);
            text.Append(CultureInfo.InvariantCulture, $"== {host}\n{string.Join('\n', texts)}\n\n");
        }
        return text.ToString();

        object CreateAlert(string name, string host, string title) =>
            new
            {
                labels = new
                {
                    alertname = $"Clustermgr{name}",
                    cluster = "prod",
                    severity = "critical",
                    host = host.Length > 0 ? host : "none",
                },
                annotations = new Dictionary<string, string>(_real[title == Title ? name : "DiskBroken"].Annotations)
                {
                    ["summary"] = $"prod: {title}",
                    ["description"] =
                        $"{title}. Start it. {string.Concat(Enumerable.Repeat("One more detail. ", 300))}",
                },
                startsAt = "2026-01-01T00:00:00Z",
                endsAt,
            };
    }

    private static string Read(JsonNode body, string field) =>
        (string?)field.Split('.').Aggregate((JsonNode?)body, (node, key) => key == "0" ? node?[0] : node?[key]) ?? "";

    private async Task ReceiveAsync(HttpContext context)
    {
        if (HttpMethods.IsPost(context.Request.Method))
        {
            _posted.Enqueue(
                (context.Request.Path, (await JsonNode.ParseAsync(context.Request.Body, cancellationToken: Ct))!)
            );
        }
        await context.Response.WriteAsync(
            """{"ok":true,"result":{"message_id":1,"chat":{"id":1}},"access_token":"t","errcode":0}""",
            Ct
        );
    }
}
