using System.CommandLine.Parsing;
using Clustermgr.Admin;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Admin;

/// <summary>Prints the output of a read command and returns the exit code. At least one member has responded.</summary>
internal delegate Task<int> ShowCluster(AdminSession session, ClusterView view, bool json, CancellationToken ct);

/// <summary>The frame of each command that reads or changes one cluster: its flags, its session and its
/// errors.</summary>
internal static class AdminCommand
{
    public static Command CreateRead(string name, string description, ShowCluster show) =>
        CreateRead(name, description, [], _ => show);

    /// <param name="read">Parses the additional flags, and adds an error for each invalid value.</param>
    public static Command CreateRead(
        string name,
        string description,
        ImmutableArray<Symbol> commandFlags,
        Func<FlagValues, ShowCluster> read
    )
    {
        var clusters = new ClusterFlags();
        var exporters = new ExporterFlags();
        var output = OutputFlag.Create();
        return new CliCommand(
            name,
            description,
            [.. commandFlags, .. clusters.All, .. exporters.All, output],
            (values, session) =>
            {
                var show = read(values);
                var json = output.Json(values);
                var loaded = clusters.LoadOne(values);
                var exporter = exporters.Find(values, loaded.Config, session);
                return ct => RunAsync(session, loaded, exporter, ShowAsync, ct);

                async Task<int> ShowAsync(ClusterView view, CancellationToken ct)
                {
                    await view.RefreshAsync(ct);
                    return view.UnreachableReason is { } reason
                        ? session.Fail(reason)
                        : await show(session, view, json, ct);
                }
            }
        );
    }

    /// <param name="read">Parses the requested change from the flags. Its second argument prints progress.</param>
    public static Command CreateWrite(
        string name,
        string description,
        ImmutableArray<Symbol> commandFlags,
        Func<FlagValues, Action<string>, RequestedChange> read
    )
    {
        var flags = new WriteFlags();
        return new CliCommand(name, description, [.. commandFlags, .. flags.All], (values, session) =>
        {
            values.RefuseContradictions();
            values.RefuseVariables(commandFlags.OfType<Option>());
            return new WriteAction(read(values, session.WriteError), flags, values, session).RunAsync;
        });
    }

    /// <summary>Resolves the cluster's addresses and runs the action on the cluster, or prints the error.</summary>
    public static async Task<int> RunAsync(
        AdminSession session,
        ConfigResult loaded,
        ExporterAddress? exporter,
        Func<ClusterView, CancellationToken, Task<int>> action,
        CancellationToken ct
    )
    {
        try
        {
            if (await ClusterFlags.ResolveAsync(loaded, session, strict: true, ct) is not { } config)
            {
                return ExitCodes.Undetermined;
            }
            using var view = new ClusterView(config.Clusters[0], config, session)
            {
                QueryExporterAsync = new ExporterQuery(exporter, session).AskAsync,
            };
            return await action(view, ct);
        }
        catch (InvalidDataException e)
        {
            return session.Fail(e.Message);
        }
        catch (OperationCanceledException)
        {
            return session.Fail("interrupted before the cluster responded");
        }
    }

    /// <summary>Builds a shell-quoted command line that runs another command against the same cluster.</summary>
    /// <param name="subcommand">The other command, including its own flags.</param>
    public static string Call(ParseResult parse, string subcommand)
    {
        var source = parse
            .CommandResult.Children.OfType<OptionResult>()
            .Where(result => !result.Implicit && NamesCluster(result.Option))
            .SelectMany(result =>
                result.Tokens.Count == 0
                    ? [result.Option.Name]
                    : result.Tokens.Select(token => $"{result.Option.Name}={token.Value}")
            );
        return string.Join(' ', ["clustermgr-exporter", subcommand, .. source.Select(ShellText.Quote)]);
    }

    private static bool NamesCluster(Option option) =>
        option.Name == "--cluster"
        || (
            !option.Hidden
            && (
                option.Name == "--config.file"
                || option.Name.StartsWith("--clustermgr.", StringComparison.Ordinal)
                || option.Name.StartsWith("--exporter", StringComparison.Ordinal)
            )
        );
}
