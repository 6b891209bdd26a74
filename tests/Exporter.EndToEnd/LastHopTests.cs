using WireMock.RequestBuilders;
using WireMock.ResponseBuilders;
using WireMock.Server;

namespace ClustermgrExporter.EndToEnd;

/// <summary>What test-page says about a page that a real Alertmanager has received.</summary>
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class LastHopTests
{
    private const string Shifts =
        "routes: [{ receiver: broken, mute_time_intervals: [always], continue: true }, "
        + "{ receiver: pager, active_time_intervals: [always] }]";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Shifts, 0, "ok +notification +after .* sent by webhook; the route to broken is muted")]
    [InlineData("receiver: broken", 1, "FAILED +notification .* attempts? failed", Traits = [Tier.Name, Tier.Ci])]
    public Task TheCountersOfARealAlertmanagerShowSuccessAndFailure(string route, int exit, string line) =>
        TheTestPageIsConfirmedOnlyIfAlertmanagerHasSentIt(route, exit, line);

    [Theory]
    [InlineData("receiver: pager", 0, "ok +notification +after .* sent by webhook")]
    [InlineData("receiver: 'null'", 1, "FAILED +receiver .* null, which notifies nobody")]
    [InlineData("receiver: pager, mute_time_intervals: [always]", 1, "FAILED +routes .* time interval always")]
    [InlineData("receiver: chat", 0, "not confirmed: .* may have been about Other")]
    [InlineData("receiver: pager, group_wait: 1h", 0, "not confirmed: the group_wait of 1h")]
    [InlineData(
        "receiver: pager, group_by: [namespace]",
        0,
        @"grouping .*\n.*group_by: \[alertname, cluster, ticket\]"
    )]
    public async Task TheTestPageIsConfirmedOnlyIfAlertmanagerHasSentIt(string route, int exit, string line)
    {
        ExternalTool.Require(AlertmanagerProcess.Program);
        using var receiver = WireMockServer.Start();
        receiver.Given(Request.Create().WithPath("/broken")).RespondWith(Response.Create().WithStatusCode(500));
        receiver.Given(Request.Create().WithPath("/")).RespondWith(Response.Create().WithBody("ok"));
        var config = $$"""
            route:
              receiver: chat
              group_by: [alertname]
              group_wait: 1s
              routes: [{ matchers: [severity=critical], {{route}} }]
            time_intervals:
            - name: always
              time_intervals:
              - weekdays: ['sunday:saturday']
                months: ['january:december']
                days_of_month: ['1:-1']
                times: [{ start_time: '00:00', end_time: '24:00' }]
            receivers:
            - { name: 'null' }
            - { name: chat, slack_configs: [{ api_url: '{{receiver.Url}}/' }] }
            - { name: pager, webhook_configs: [{ url: '{{receiver.Url}}/' }] }
            - { name: broken, webhook_configs: [{ url: '{{receiver.Url}}/broken' }] }
            """;

        // A failure takes the whole timeout. A slow machine needs a longer one for the earlier hops.
        var result = await RunAsync(config, exit == 0 ? "2m" : "20s");
        result = result.Output.Contains("after a wait of 20s", StringComparison.Ordinal)
            ? await RunAsync(config, "2m")
            : result;

        Assert.True(result.Exit == exit && Regex.IsMatch(result.Output, line), result.Output);
        Assert.Equal(
            exit == 0 && !line.StartsWith("not confirmed", StringComparison.Ordinal),
            result.Output.Contains("Your phone should show", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task TheTestPageFailsIfPrometheusHasNoAlertmanager()
    {
        await using var site = new Site();
        var prometheus = await site.StartServerAsync($"rule_files: [{Site.Rules}]");

        var result = await ExporterProcess.RunAsync(
            ["test-page", "--exporter=http://127.0.0.1:1", $"--prometheus={prometheus}"],
            Ct
        );

        Assert.Equal(1, result.Exit);
        Assert.Matches("FAILED +alertmanager +Prometheus sends alerts to none", result.Output);
    }

    private static async Task<(int Exit, string Output)> RunAsync(string config, string timeout)
    {
        await using var site = new Site();
        var alertmanager = site.Keep(await AlertmanagerProcess.StartAsync(config, Ct));
        await ExternalTool.RunAsync(
            "amtool",
            ["alert", "add", "Other", $"--alertmanager.url={alertmanager.Url}"],
            null,
            Ct
        );
        var file = site.Folder.Write(
            "exporter.yaml",
            $$"""
            {{site.Keep(LocalCluster.Start()).Config}}
            alerting: { when: always, alertmanagers: [{ url: '{{alertmanager.Url}}' }] }
            """
        );
        var exporter = site.Keep(
            await ExporterProcess.StartAsync([$"--config.file={file}", "--web.enable-lifecycle"], Ct)
        );
        var command = site.Keep(
            ProgramUnderTest.Start([
                "test-page",
                $"--config.file={file}",
                $"--exporter={exporter.Root}",
                $"--timeout={timeout}",
            ])
        );
        return (await command.EndAsync(TimeSpan.FromMinutes(7), Ct), command.Output);
    }
}
