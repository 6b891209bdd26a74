using Clustermgr.Admin;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The command doctor, which checks the path from the cluster to the pager.</summary>
internal static class DoctorCommand
{
    private const string Help = """
        Check each link from the clusters to Alertmanager, and say how to fix it.

        It only reads. Run it where the exporter runs, so that it reaches the same hosts.

        Exit code: 0 no check failed, 1 a check failed, 2 the command line or the file is invalid.

        Example: clustermgr-exporter doctor --config.file=exporter.yaml --prometheus=http://localhost:9090
        """;

    public static Command Create()
    {
        var clusters = new ClusterFlags(takesSeveral: true);
        var siteFlags = new SiteFlags();
        var output = OutputFlag.Create();
        return new CliCommand("doctor", Help, [.. clusters.All, .. siteFlags.All, output], (values, session) =>
        {
            var loaded = clusters.Load(values);
            var site = siteFlags.Read(values, loaded, session);
            var checks = new CheckList(session, output.Json(values));
            return async ct =>
            {
                await RunAsync(loaded, site, checks, session, ct);
                if (checks.Failed > 0)
                {
                    return checks.Finish($"{Pluralizer.Count(checks.Failed, "check")} failed.");
                }
                var gaps = checks.Unchecked is [_, ..] links ? $" Not checked: {string.Join(", ", links)}." : "";
                var source = loaded.File is { } file ? $" --config.file={ShellText.Quote(file)}" : "";
                return checks.Finish(
                    $"No check failed.{gaps} Only a test page proves that pages arrive. It wakes whoever is on call:",
                    CommandText.AddInvocation($"clustermgr-exporter test-page{source}{siteFlags.Format(values)}")
                );
            };
        });
    }

    private static async Task RunAsync(
        ConfigResult loaded,
        Site site,
        CheckList checks,
        AdminSession session,
        CancellationToken ct
    )
    {
        var config = loaded.Config!;
        var reports = await ClusterChecks.PollAsync(loaded, session, ct);
        checks.Add(reports.SelectMany(ClusterChecks.Run));
        checks.Add(
            ClientCertificate.FindAll(config, loaded.Alerting).Select(own => CheckExpiry(own, session.Time.GetUtcNow()))
        );
        var status = site.Exporter is null
            ? null
            : await ExporterChecks.RunAsync(site.Exporter, config, reports, checks, session, ct);

        AlertSetup? alerts = null;
        using var store = site.ConnectStore();
        using var engine = site.ConnectRuleEngine();
        if (store is null && loaded.Alerting is not { SendAlways: true })
        {
            checks.Add(Check.Skip("prometheus", "it has no address", "give --prometheus=URL"));
        }
        await checks.RunAsync(async () =>
        {
            var rules = engine is null
                ? null
                : new RuleEngineChecks(engine, await engine.GetRulesAsync(ct), session.Time, ct);
            if (store is not null)
            {
                await new ScrapeChecks(store, config, session, ct).RunAsync(checks);
            }
            if (rules is not null)
            {
                alerts = await rules.RunAsync(
                    checks,
                    loaded,
                    status?.RulesVersion ?? BuiltInRules.LoadShipped().Version
                );
            }
        });
        var direct = AlertSetup.FromConfig(config, loaded.Alerting);
        if (alerts is { Pages: [_, ..], Alertmanagers: [_, ..] } && loaded.Alerting is { SendAlways: true })
        {
            checks.Add(config.Clusters.Take(1).Select(cluster => CheckSenders(direct, alerts, cluster.Name)));
        }
        alerts ??= direct;
        checks.Add(status is null ? [] : [CheckLinks(status, alerts)]);

        var addresses = await AlertmanagerChecks.CountAddressesAsync(loaded.Alerting, alerts, ct);
        foreach (var (name, client) in site.ConnectAlertmanagers(alerts.Alertmanagers, session.Time))
        {
            using (client)
            {
                checks.Add(await AlertmanagerChecks.RunAsync(client, name, config, alerts, addresses, ct));
            }
        }
        if (!checks.All.Exists(check => check.Link == "alertmanager"))
        {
            checks.Add(Check.Skip("alertmanager", "it has no address", "give --alertmanager=URL"));
        }
    }

    internal static Check CheckExpiry(ClientCertificate certificate, DateTimeOffset now)
    {
        var (file, at) = (certificate.File, certificate.Validity.ExpiresAt);
        var detail = $"{file} is valid until {at.ToString("u", CultureInfo.InvariantCulture)}";
        return at < now ? Check.Fail("certificate", detail, "renew it")
            : certificate.Validity.ExpiresSoon(now) ? Check.Warn("certificate", detail, "renew it")
            : Check.Ok("certificate", detail);
    }

    private static Check CheckSenders(AlertSetup direct, AlertSetup ofPrometheus, string cluster) =>
        direct.FindDifferentLabels(ofPrometheus, cluster) is [_, ..] labels
            ? Check.Fail(
                "senders",
                $"Prometheus and the exporter both send each page, with other values of {Check.List(labels)}",
                "set alerting.when: unscraped, or give alerting.external_labels the labels of Prometheus"
            )
            : Check.Ok("senders", "Prometheus and the exporter send the same labels, so each page arrives once");

    private static Check CheckLinks(ExporterDocument status, AlertSetup alerts) =>
        !alerts.LinksToExporter ? Check.Ok("links", "alerts link to your own runbooks and dashboards")
        : status.UrlIsLocal
            ? Check.Fail(
                "links",
                $"alerts link to {status.Url}, which browsers elsewhere cannot open",
                "set --web.external-url, or externalUrl of the chart"
            )
        : Check.Ok("links", $"alerts link to {status.Url}");
}
