using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

internal static class ReportCommand
{
    public static Command Create()
    {
        var flags = new PeriodFlags(OutputFlag.Create("markdown"));
        return new CliCommand(
            "report",
            $"""
            Print a Markdown report for a handover: what is open, what has happened, and how long the space lasts.

            Example: clustermgr-exporter report --cluster=prod-z0 --since=7d

            {ExitCodes.DescribeList("the exporter does not answer, or has no such cluster")}
            """,
            [.. flags.All],
            (values, session) =>
            {
                var (path, isJson) = (
                    $"{ApiEndpoints.PeriodReport}?{flags.ReadPeriod(values).Query}",
                    flags.Output.Json(values)
                );
                return flags.Print(values, session, async (client, ct) =>
                    isJson
                        ? CommandJson.Format(await client.GetJsonAsync(path, ct))
                        : await client.GetTextAsync($"{path}&markdown", ct)
                );
            }
        );
    }
}
