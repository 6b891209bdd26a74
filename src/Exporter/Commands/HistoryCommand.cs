using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.History;
using ClustermgrExporter.Terminal;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

internal static class HistoryCommand
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    public static Command Create()
    {
        var id = Flag.OptionalArgument(
            "ID",
            "Incident to print as a Markdown timeline, by its id or the first digits; without one, all are listed. Example: 3fa85f64"
        );
        var cluster = Flag.Text("--cluster=NAME", "Only incidents of this cluster (default: all).");
        var since = Flag.Text(
            "--since=DURATION",
            "How far back to list, up to 30d (default: 7d). Example: --since=12h"
        );
        var exporter = new ExporterFlags($"Running exporter, by URL or unix:/path {ExporterFlags.Default}");
        var file = Flag.Text("--config.file=FILE", "Configuration whose links.exporter names the running exporter.");
        var output = OutputFlag.Create();
        return new CliCommand(
            "history",
            $"""
            List past incidents, or print the timeline of one for a post-mortem.

            Example: clustermgr-exporter history --cluster=prod-z0 --since=7d

            {ExitCodes.DescribeList("the exporter does not answer, or has no such cluster or incident")}
            """,
            [id, cluster, since, output, file, .. exporter.All],
            (values, session) =>
            {
                var incidentId = values.Parse.GetValue(id);
                var span = DurationText.Format(
                    values.Read<TimeSpan?>(since, IncidentEndpoint.ParseSince) ?? TimeSpan.FromDays(7)
                );
                var query =
                    incidentId is not null ? $"id={Uri.EscapeDataString(incidentId)}"
                    : values.Text(cluster) is { } name ? $"since={span}&cluster={Uri.EscapeDataString(name.Text)}"
                    : $"since={span}";
                var loaded = values.Given(file) is { } path ? ConfigLoader.Load(path.Text, values.Environment) : null;
                values.Errors.AddRange(loaded?.Errors ?? []);
                var address = exporter.Find(values, loaded?.Config, session);
                if (address is null && values.Errors.Count == 0)
                {
                    values.Errors.Add($"only a running exporter has a history; give {ExporterFlags.Name}=URL");
                }
                Func<IncidentList, string> format =
                    output.Json(values)
                        ? list =>
                            CommandJson.Format(
                                JsonSerializer.SerializeToNode(list, HistoryJson.Default.IncidentList)!.AsObject()
                            )
                    : incidentId is not null ? list => string.Concat(list.Incidents.Select(IncidentMarkdown.Format))
                    : list => FormatTable(list, span);
                return ct => RunAsync(address!, loaded?.Config?.Clusters ?? [], query, format, session, ct);
            }
        );
    }

    private static async Task<int> RunAsync(
        ExporterAddress exporter,
        ImmutableArray<ClusterConfig> clusters,
        string query,
        Func<IncidentList, string> format,
        AdminSession session,
        CancellationToken ct
    )
    {
        using var client = new ExporterClient(exporter, RequestTimeout, session.CreateExporterTransport?.Invoke());
        try
        {
            await client.CheckMembersAsync(clusters, ct);
            session.Out.Write(format(await client.GetIncidentsAsync(query, ct)));
            return ExitCodes.Done;
        }
        catch (ExporterException e)
        {
            return session.Fail(
                e.Status is null ? $"{e.Message}; name a running exporter with {ExporterFlags.Name}=URL" : e.Message
            );
        }
    }

    private static string FormatTable(IncidentList list, string span) =>
        list.Incidents.IsEmpty
            ? $"no incident was recorded in the last {span}\n"
            : new PlainLines()
                .AddTable([
                    ["ID", "START (UTC)", "DURATION", "CLUSTER", "IMPACT", "WRITES FAILED", "CAUSE"],
                    .. list.Incidents.Select<IncidentRecord, ImmutableArray<string>>(incident =>
                        [
                            incident.Id,
                            IncidentMarkdown.FormatTime(incident.Begin),
                            IncidentMarkdown.DescribeDuration(incident),
                            incident.Cluster,
                            IncidentMarkdown.DescribeImpact(incident.Impact),
                            incident.GetWritesFailedFor() is { } time ? DurationText.FormatRough(time) : "-",
                            $"{incident.GetFault()}{incident.DescribeSubjects()}{(incident.Ongoing ? " (open)" : "")}",
                        ]
                    ),
                ])
                .ToString();
}
