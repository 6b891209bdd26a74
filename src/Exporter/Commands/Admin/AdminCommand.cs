using System.CommandLine.Parsing;

namespace ClustermgrExporter.Commands.Admin;

/// <param name="Probe">The switch whose linearizable read checks the quorum before anything is sent.</param>
/// <param name="NeedsList">True when the leader's list of peers is needed for the checks.</param>
/// <param name="UnconditionalChecks">The checks that need no answer from the cluster; null for none.</param>
internal sealed record RequestedChange(
    string Probe,
    bool NeedsList,
    Planner Plan,
    GuardResult? UnconditionalChecks = null
);

/// <summary>Prints something of a cluster, of which at least one member answers.</summary>
/// <returns>The exit code.</returns>
internal delegate Task<int> ShowCluster(AdminSession session, ClusterView view, bool json, CancellationToken ct);

/// <summary>Creates the verbs about one cluster: resolves the cluster from the command line and runs the verb on
/// it.</summary>
internal static class AdminCommand
{
    public static Command CreateRead(string name, string description, ShowCluster show) =>
        CreateRead(name, description, [], _ => show);

    /// <summary>Creates a verb that only reads, with flags of its own.</summary>
    /// <param name="read">Reads these, and adds an error for each invalid value.</param>
    public static Command CreateRead(
        string name,
        string description,
        ImmutableArray<Symbol> verbFlags,
        Func<FlagValues, ShowCluster> read
    )
    {
        var clusters = new ClusterFlags();
        var exporters = new ExporterFlags();
        var output = OutputFlag.Create();
        return new Verb(
            name,
            description,
            [.. verbFlags, .. clusters.All, .. exporters.All, output],
            (values, session) =>
            {
                var show = read(values);
                var json = output.Json(values);
                var loaded = clusters.LoadOne(values);
                var exporter = exporters.Read(values, loaded.Config?.Links.Exporter ?? session.LocalExporter);
                return ct => RunAsync(session, loaded, exporter, ShowAsync, ct);

                async Task<int> ShowAsync(ClusterView view, CancellationToken ct)
                {
                    await view.RefreshAsync(ct);
                    return view.UnreachableReason is { } silence
                        ? session.Fail(silence)
                        : await show(session, view, json, ct);
                }
            }
        );
    }

    /// <param name="verbFlags">Its own argument and flags.</param>
    /// <param name="read">Reads the requested change from these, and adds an error for each invalid value. It is given
    /// where to tell the progress of long work.</param>
    public static Command CreateWrite(
        string name,
        string description,
        ImmutableArray<Symbol> verbFlags,
        Func<FlagValues, Action<string>, RequestedChange> read
    )
    {
        var flags = new WriteFlags();
        return new Verb(
            name,
            description,
            [.. verbFlags, .. flags.All],
            (values, session) =>
            {
                values.RefuseContradictions();
                values.RefuseVariables(verbFlags.OfType<Option>());
                var change = read(values, session.WriteError);
                var options = flags.Read(values);
                var isJson = flags.Json(values);
                var loaded = flags.Clusters.LoadOne(values);
                var exporter = flags.Exporters.Read(values, loaded.Config?.Links.Exporter ?? session.LocalExporter);
                // The document has what is wrong with the command line, too.
                var (errors, warnings) = isJson
                    ? (FlagValues.Take(values.Errors), FlagValues.Take(values.Warnings))
                    : ([], []);
                return async ct =>
                {
                    using var said = new LineRecorder(session.Error);
                    using var failed = new LineRecorder(session.Error);
                    var world = isJson ? session with { Out = said, Error = failed, Ask = null } : session;
                    string? cluster = null;
                    AdminOperation? operation = null;
                    world.Fail(warnings.Select(warning => $"warning: {warning}"));
                    var exit = errors.IsEmpty
                        ? await RunAsync(world, loaded, exporter, ActAsync, ct)
                        : world.Fail(errors);
                    if (isJson)
                    {
                        var outcome = exit switch
                        {
                            ExitCodes.Refused => "refused",
                            ExitCodes.CannotTell => "cannotTell",
                            ExitCodes.Unseen => "unseen",
                            _ when operation is { WasNoOp: true } => "unchanged",
                            _ => options is { DryRun: true } ? "planned" : "done",
                        };
                        var verb = CommandLine.GetPath(values.Parse.CommandResult.Command);
                        new WriteDocument(
                            CommandJson.AdminVersion,
                            verb,
                            cluster,
                            outcome,
                            exit,
                            said.Lines,
                            failed.Lines
                        ).Print(session);
                    }
                    return exit;

                    Task<int> ActAsync(ClusterView view, CancellationToken stop)
                    {
                        cluster = view.Cluster.Name;
                        operation = new AdminOperation(
                            world,
                            options!,
                            loaded.Origin,
                            change.Probe,
                            change.NeedsList,
                            verb => Call(values.Parse, verb)
                        );
                        return change.UnconditionalChecks is { } judgement && operation.ReportRefusal(judgement)
                            ? Task.FromResult(ExitCodes.Refused)
                            : operation.RunAsync(view, change.Plan, stop);
                    }
                };
            }
        );
    }

    /// <summary>Calls <paramref name="action"/> with the cluster, or prints why it has no address.</summary>
    private static async Task<int> RunAsync(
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
                return ExitCodes.CannotTell;
            }
            using var view = new ClusterView(config.Clusters[0], config, session)
            {
                AskExporterAsync = new ExporterQuery(exporter, session).AskAsync,
            };
            return await action(view, ct);
        }
        catch (InvalidDataException e)
        {
            return session.Fail(e.Message);
        }
        catch (OperationCanceledException)
        {
            return session.Fail("stopped before the cluster had answered");
        }
    }

    /// <summary>Returns a command line of this program for the same cluster, quoted for a shell.</summary>
    /// <param name="verb">The verb with its own flags.</param>
    public static string Call(ParseResult parse, string verb)
    {
        var source = parse
            .CommandResult.Children.OfType<OptionResult>()
            .Where(result => !result.Implicit && NamesCluster(result.Option))
            .SelectMany(result =>
                result.Tokens.Count == 0
                    ? [result.Option.Name]
                    : result.Tokens.Select(token => $"{result.Option.Name}={token.Value}")
            );
        return string.Join(' ', ["clustermgr-exporter", verb, .. source.Select(ShellText.Quote)]);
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

/// <summary>Creates the session of the verbs that act on a cluster from this process' terminal, network and
/// clock.</summary>
internal static class ConsoleSession
{
    public static AdminSession Create()
    {
        LookupThreads.Reserve();
        var names = new NameResolver();
        return new AdminSession(ProgramConsole.Out, ProgramConsole.Error, ProgramConsole.Ask, ProcessEnvironment.Read())
        {
            IsTerminal = ProgramConsole.IsErrorOnTerminal,
            MachineName = Environment.MachineName,
            LocalExporter = new(ExporterAddress.DefaultUrl),
            CreateReadTransport = cluster => CollectorFactory.CreateTransport(cluster, names),
            CreateWriteTransport = cluster =>
                HttpProxy.AddLogin(
                    cluster.Proxy,
                    ClustermgrTransport.Create(CollectorFactory.CreateTlsOptions(cluster.Tls), names, cluster.Proxy)
                ),
        };
    }
}
