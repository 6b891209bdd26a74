using System.Text.Json.Nodes;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Terminal;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

/// <summary>The command history, which prints the incidents and changes that an exporter has recorded.</summary>
internal static class HistoryCommand
{
    public static Command Create()
    {
        var id = Flag.OptionalArgument(
            "ID",
            "Incident to print as a Markdown timeline, by its id; without one, all are listed. "
                + "Example: 3fa85f646b7e1c20"
        );
        var changes = Flag.Switch(
            "--changes",
            "List the changes instead: switches, leaders, members, disks and restarts."
        );
        var flags = new PeriodFlags(OutputFlag.Create());
        return new CliCommand(
            "history",
            $"""
            List past incidents or changes, or print the timeline of an incident for a post-mortem.

            Example: clustermgr-exporter history --cluster=prod-z0 --since=7d

            {ExitCodes.DescribeList("the exporter does not answer, or has no such cluster or incident")}
            """,
            [id, changes, .. flags.All],
            (values, session) =>
            {
                var incidentId = values.Parse.GetValue(id);
                var (span, query) = flags.ReadPeriod(values);
                var isJson = flags.Output.Json(values);
                if (values.IsSet(changes))
                {
                    values.Errors.AddRange(
                        incidentId is null ? [] : ["--changes takes no id of an incident; use --since"]
                    );
                    return flags.Print(values, session, async (client, ct) =>
                        await client.GetJsonAsync($"{ApiEndpoints.Changes}?{query}", ct) is var list && isJson
                            ? CommandJson.Format(list)
                            : DescribeShard(list["share"].Deserialize(ExporterJson.Default.ClusterShare))
                                + FormatChanges(list["events"] as JsonArray ?? [], span)
                    );
                }
                query = incidentId is null ? query : $"id={Uri.EscapeDataString(incidentId)}";
                Func<IncidentList, string> format =
                    isJson
                        ? list =>
                            CommandJson.Format(
                                JsonSerializer.SerializeToNode(list, HistoryJson.Default.IncidentList)!.AsObject()
                            )
                    : incidentId is not null ? list => string.Concat(list.Incidents.Select(IncidentMarkdown.Format))
                    : list => DescribeShard(list.Share) + FormatTable(list, span);
                return flags.Print(values, session, async (client, ct) =>
                    format(await client.GetIncidentsAsync(query, ct))
                );
            }
        );
    }

    private static string DescribeShard(ClusterShare? share) =>
        share is null ? "" : $"{UiMessages.OnlyThisShard(share.Shard, share.Count)}\n";

    private static string FormatChanges(JsonArray changes, string span) =>
        changes.Count == 0
            ? $"no change was recorded in the last {span}\n"
            : new PlainLines()
                .AddTable([
                    ["TIME (UTC)", "CLUSTER", "KIND", "SUBJECT", "CHANGE"],
                    .. changes.Select<JsonNode?, ImmutableArray<string>>(change =>
                        [
                            $"{change?["at"]}".Split('.')[0].Replace('T', ' '),
                            OrDash(change?["cluster"]),
                            OrDash(change?["kind"]),
                            OrDash(change?["subject"]),
                            OrDash(change?["sentence"]),
                        ]
                    ),
                ])
                .ToString();

    private static string OrDash(JsonNode? text) => $"{text}" is { Length: > 0 } known ? known : "-";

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
                            $"{IncidentMarkdown.DescribeDuration(incident)}",
                            incident.Cluster,
                            $"{IncidentMarkdown.DescribeImpact(incident.Impact)}",
                            incident.DescribeWritesFailedFor()?.ToString() ?? "-",
                            $"{incident.GetFault()}{incident.DescribeSubjects()}{(incident.Ongoing ? " (open)" : "")}",
                        ]
                    ),
                ])
                .ToString();
}
