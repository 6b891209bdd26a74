using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Documents;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands.Setup;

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
        var exporterFlags = new ExporterFlags(
            $"Running exporter (default: links.exporter, else {ExporterAddress.DefaultUrl})"
        );
        var prometheusFlags = new ExporterFlags(
            "Prometheus that scrapes it (default: links.prometheus)",
            "prometheus",
            9090
        );
        var alertmanagerFlags = new ExporterFlags(
            "Alertmanager (default: those of Prometheus and of the configuration)",
            "alertmanager",
            9093
        );
        var output = OutputFlag.Create();
        return new CliCommand(
            "doctor",
            Help,
            [.. clusters.All, .. exporterFlags.All, .. prometheusFlags.All, .. alertmanagerFlags.All, output],
            (values, session) =>
            {
                var loaded = clusters.Load(values);
                var exporter = exporterFlags.Read(
                    values,
                    loaded.Config?.Links.Exporter ?? new(ExporterAddress.DefaultUrl)
                );
                var prometheus = prometheusFlags.Read(values, loaded.Config?.Links.Prometheus);
                var alertmanager = alertmanagerFlags.Read(values, null);
                var json = output.Json(values);
                return async ct =>
                {
                    var (config, checks) = (loaded.Config!, new List<Check>());
                    Add((await ClusterChecks.PollAsync(loaded, session, ct)).SelectMany(ClusterChecks.Run));
                    var status = exporter is null ? null : await CheckExporterAsync(exporter, config, session, Add, ct);
                    var alerts = prometheus is null
                        ? null
                        : await PrometheusChecks.RunAsync(prometheus, config, status, session, Add, ct);
                    if (prometheus is null && loaded.Alerting is not { SendAlways: true })
                    {
                        Add([Check.Warn("prometheus", "not checked", "give --prometheus=URL")]);
                    }
                    alerts ??= AlertSetup.FromConfig(config, loaded.Alerting);
                    Add(status is null ? [] : [CheckLinks(status, alerts)]);
                    var named = alertmanager is not null
                        ? [alertmanager]
                        : alerts
                            .Alertmanagers.Select(url => alertmanagerFlags.Read(values, url))
                            .OfType<ExporterAddress>();
                    var receivers = (loaded.Alerting?.Alertmanagers ?? [])
                        .Select(own => (Config: own, Tls: CollectorFactory.CreateTlsOptions(own.Tls)))
                        .Concat(
                            named.Select(other =>
                                (Config: new AlertmanagerConfig(other.Url) { Login = other.Login }, other.Tls)
                            )
                        )
                        .DistinctBy(receiver => receiver.Config.Name)
                        .ToList();
                    foreach (var (receiver, tls) in receivers)
                    {
                        using var client = AlertmanagerClient.Create(receiver, tls, new NameResolver(), session.Time);
                        Add(await AlertmanagerChecks.RunAsync(client, receiver.Name, config, alerts, ct));
                    }
                    var failed = checks.Count(check => check.Result == Check.Grade.Failed);
                    var next =
                        failed > 0 || receivers.Count == 0
                            ? null
                            : FormatRehearsal(loaded, receivers[0].Config, alertmanagerFlags.FormatCredentials(values));
                    session.Out.Write(
                        json ? CommandJson.Format(new DoctorDocument(failed == 0, [.. checks], next))
                        : failed > 0 ? $"\n{Pluralizer.Count(failed, "check")} failed.\n"
                        : next is null ? "\nNo check failed, but the way to Alertmanager was not checked.\n"
                        : $"\nNo check failed. Send a test page, "
                            + $"which wakes whoever is on call:\n  {Printable.From(next)}\n"
                    );
                    return failed == 0 ? ExitCodes.Done : ExitCodes.Findings;

                    void Add(IEnumerable<Check> results)
                    {
                        foreach (var check in results)
                        {
                            checks.Add(check);
                            if (!json)
                            {
                                check.Print(session);
                            }
                        }
                    }
                };
            }
        );
    }

    private static async Task<ExporterDocument?> CheckExporterAsync(
        ExporterAddress exporter,
        ExporterConfig config,
        AdminSession session,
        Action<IEnumerable<Check>> add,
        CancellationToken ct
    )
    {
        using var client = new ExporterClient(
            exporter,
            TimeSpan.FromSeconds(10),
            session.CreateExporterTransport?.Invoke()
        );
        try
        {
            var status = await client.GetExporterAsync(ct);
            var watched = (await client.GetClustersAsync(withReports: false, ct)).Clusters.Select(cluster =>
                cluster.Name
            );
            var missing = config.Clusters.Select(cluster => cluster.Name).Except(watched).ToList();
            add([
                missing.Count == 0 || status.Sharded
                    ? Check.Ok("exporter", $"version {status.Version} at {exporter.Url}")
                    : Check.Fail(
                        "exporter",
                        $"it does not watch {Check.List(missing)}",
                        "restart it with this configuration"
                    ),
                status.StorageProblem is { } problem
                    ? Check.Fail("storage", problem, "let the exporter write to --storage.path")
                : status.HasStorage ? Check.Ok("storage", "writable")
                : Check.Warn(
                    "storage",
                    "none: a restart loses the history, and can miss a failed disk",
                    "start the exporter with --storage.path=DIR"
                ),
            ]);
            return status;
        }
        catch (ExporterException e)
        {
            add([
                Check.Fail("exporter", e.Message, "start this version of the exporter, or name it with --exporter=URL"),
            ]);
            return null;
        }
    }

    private static Check CheckLinks(ExporterDocument status, AlertSetup alerts) =>
        !alerts.LinksToExporter ? Check.Ok("links", "alerts link to your own runbooks and dashboards")
        : status.UrlIsLocal
            ? Check.Fail(
                "links",
                $"alerts link to {status.Url}, which browsers elsewhere cannot open",
                "set --web.external-url, or externalUrl of the chart"
            )
        : Check.Ok("links", $"alerts link to {status.Url}");

    private static string FormatRehearsal(ConfigResult loaded, AlertmanagerConfig alertmanager, string credentials) =>
        CommandText.AddInvocation(
            "clustermgr-exporter rehearse quorum-lost --cluster=rehearsal"
                + (loaded.File is { } file ? $" --config.file={ShellText.Quote(file)}" : "")
                + (
                    loaded.File is null && loaded.Config!.Rules is { } rules
                        ? $" --rules.file={ShellText.Quote(rules.Path)}"
                        : ""
                )
                + $" --alertmanager.url={ShellText.Quote(alertmanager.Name)}{credentials}"
        );
}
