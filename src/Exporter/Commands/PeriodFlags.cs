using Clustermgr.Admin;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Web.Api;
using ClustermgrExporter.Web.Reports;

namespace ClustermgrExporter.Commands;

/// <summary>The flags of the commands that ask a running exporter about a past period.</summary>
internal sealed class PeriodFlags(WordOption output)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    private readonly Option<string> _cluster = Flag.Text("--cluster=NAME", "Only this cluster (default: all).");
    private readonly Option<string> _since = Flag.Text(
        "--since=DURATION",
        "How far back to look, up to 30d (default: 7d). Example: --since=12h"
    );
    private readonly ExporterFlags _exporter = new($"Running exporter, by URL or unix:/path {ExporterFlags.Default}");
    private readonly Option<string> _file = Flag.Text(
        "--config.file=FILE",
        "Configuration whose links.exporter names the running exporter."
    );

    public WordOption Output => output;

    public ImmutableArray<Option> All => [_cluster, _since, Output, _file, .. _exporter.All];

    /// <summary>Returns the length of the period as text, and the query that selects it and the cluster.</summary>
    public (string Span, string Query) ReadPeriod(FlagValues values)
    {
        if (values.Repeated(_cluster).DistinctBy(given => given.Text).Count() > 1)
        {
            values.Errors.Add($"{_cluster.Name} takes one cluster; leave it out for all");
        }
        var span = DurationText.Format(
            values.Read<TimeSpan?>(_since, IncidentEndpoint.ParseSince) ?? FleetReport.DefaultSpan
        );
        return (
            span,
            $"since={span}{(values.Text(_cluster) is { } name ? $"&cluster={Uri.EscapeDataString(name.Text)}" : "")}"
        );
    }

    /// <summary>Returns the action that prints what <paramref name="fetch"/> gets from the exporter.</summary>
    public CommandAction Print(
        FlagValues values,
        AdminSession session,
        Func<ExporterClient, CancellationToken, Task<string>> fetch
    )
    {
        var loaded = values.Given(_file) is { } path ? ConfigLoader.Load(path.Text, values.Environment) : null;
        values.Errors.AddRange(loaded?.Errors ?? []);
        var address = _exporter.Find(values, loaded?.Config, session);
        if (address is null && values.Errors.Count == 0)
        {
            values.Errors.Add($"only a running exporter has a history; give {ExporterFlags.Name}=URL");
        }
        return async ct =>
        {
            using var client = new ExporterClient(address!, RequestTimeout, session.CreateExporterTransport?.Invoke());
            try
            {
                await client.CheckMembersAsync(loaded?.Config?.Clusters ?? [], ct);
                session.Out.Write(await fetch(client, ct));
                return ExitCodes.Done;
            }
            catch (ExporterException e)
            {
                return session.Fail(
                    e.Status is null ? $"{e.Message}; name a running exporter with {ExporterFlags.Name}=URL" : e.Message
                );
            }
        };
    }
}
