using System.CommandLine.Parsing;
using Clustermgr.Admin;

namespace ClustermgrExporter.Commands.Help;

/// <summary>Looks up completion candidates that come from the configuration or from a cluster. Returns no candidates on
/// an error, or if the cluster does not respond within two seconds.</summary>
internal static partial class CompletionValues
{
    private const int MaxValues = 200;

    private static readonly TimeSpan LookupTimeout = TimeSpan.FromSeconds(2);

    /// <summary>The flags whose values are looked up: --cluster in the configuration, --peer in the leader's peer
    /// list.</summary>
    public static readonly string[] Flags = ["--cluster", "--peer"];

    public static async Task<IEnumerable<string>> GetAsync(
        string flag,
        string[] line,
        AdminSession session,
        CancellationToken ct
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(LookupTimeout);
        try
        {
            var values = Flags.Contains(flag) ? await ValuesAsync(flag, line, session, timeout.Token) : [];
            // A shell expands completions, so only words without special characters are printed.
            return values.Where(value => Plain().IsMatch(value)).Take(MaxValues).ToList();
        }
        catch (Exception e) when (e is OperationCanceledException or InvalidDataException or HttpRequestException)
        {
            return []; // errors are not shown during completion
        }
    }

    private static async Task<IEnumerable<string>> ValuesAsync(
        string flag,
        string[] line,
        AdminSession session,
        CancellationToken ct
    )
    {
        var flags = new ClusterFlags();
        // Skip the flag being completed, whose partial value must not select a cluster, and the irrelevant
        // --rules.file.
        var known = flags.All.Where(option => option.Name != flag && option.Name != "--rules.file");
        var subcommand = new CliCommand("values", "", [.. known], (_, _) => _ => Task.FromResult(ExitCodes.Done));
        var parse = subcommand.Parse(line, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parse.Errors.Any(error => error.SymbolResult is OptionResult))
        {
            return [];
        }
        var loaded = flags.Load(new(parse, session.Environment, session.MachineName));
        if (flag == "--cluster")
        {
            return loaded.Config?.Clusters.Select(cluster => cluster.Name) ?? [];
        }
        var silent = session with { Error = TextWriter.Null };
        if (
            await ClusterFlags.ResolveAsync(loaded, silent, strict: false, ct) is not { Clusters: [var cluster] } config
        )
        {
            return [];
        }
        using var view = new ClusterView(cluster, config, session);
        var analysis = await view.RefreshAsync(ct);
        return analysis.Raft.Peers.Select(peer => $"{peer.Row.Id}");
    }

    [GeneratedRegex(@"^[A-Za-z0-9._@%+][A-Za-z0-9._:/@%+-]*\z")]
    private static partial Regex Plain();
}
