using Clustermgr.Admin;
using ClustermgrExporter.Commands.Help;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Admin;

/// <summary>One run of a command that changes a cluster.</summary>
internal sealed class WriteAction
{
    private readonly RequestedChange _change;
    private readonly AdminSession _session;
    private readonly ParseResult _parse;
    private readonly WriteOptions? _options;
    private readonly bool _isJson;
    private readonly ConfigResult _loaded;
    private readonly ExporterAddress? _exporter;
    private readonly ImmutableArray<string> _errors = [];
    private readonly ImmutableArray<string> _warnings = [];

    private string? _cluster;
    private AdminOperation? _operation;

    /// <summary>Reads the flags that all write commands share.</summary>
    public WriteAction(RequestedChange change, WriteFlags flags, FlagValues values, AdminSession session)
    {
        (_change, _session, _parse) = (change, session, values.Parse);
        _options = flags.Read(values);
        _isJson = flags.Json(values);
        _loaded = flags.Clusters.LoadOne(values);
        _exporter = flags.Exporters.Find(values, _loaded.Config, session);
        if (_isJson)
        {
            // Errors and warnings about the command line go into the JSON document too.
            _errors = FlagValues.Take(values.Errors);
            _warnings = FlagValues.Take(values.Warnings);
        }
    }

    public Task<int> RunAsync(CancellationToken ct) => _isJson ? RunWithJsonAsync(ct) : ChangeAsync(_session, ct);

    /// <summary>Sends the usual output to stderr, and prints one document at the end.</summary>
    private async Task<int> RunWithJsonAsync(CancellationToken ct)
    {
        using var output = new LineRecorder(_session.Error);
        using var errors = new LineRecorder(_session.Error);
        var recorded = _session with { Out = output, Error = errors, Ask = null };
        recorded.Fail(_warnings.Select(warning => $"warning: {warning}"));

        var exit = _errors.IsEmpty ? await ChangeAsync(recorded, ct) : recorded.Fail(_errors);

        new WriteDocument(
            CommandJson.AdminVersion,
            _parse.CommandResult.Command.Path,
            _cluster,
            GetOutcome(exit),
            exit,
            output.Lines,
            errors.Lines
        ).Print(_session);
        return exit;
    }

    private Task<int> ChangeAsync(AdminSession session, CancellationToken ct) =>
        AdminCommand.RunAsync(session, _loaded, _exporter, (view, stop) => CheckAndSendAsync(session, view, stop), ct);

    private async Task<int> CheckAndSendAsync(AdminSession session, ClusterView view, CancellationToken ct)
    {
        _cluster = view.Cluster.Name;
        _operation = new AdminOperation(
            session,
            _options!,
            _loaded.Origin,
            _change.Probe,
            _change.NeedsList,
            subcommand => AdminCommand.Call(_parse, subcommand)
        );
        if (_change.UnconditionalChecks is { } checks && _operation.ReportRefusal(checks))
        {
            return ExitCodes.Refused;
        }
        return await _operation.RunAsync(view, _change.Plan, ct);
    }

    private string GetOutcome(int exit) =>
        exit switch
        {
            ExitCodes.Refused => "refused",
            ExitCodes.Undetermined => "cannotTell",
            ExitCodes.Unseen => "unseen",
            _ when _operation is { WasNoOp: true } => "unchanged",
            _ => _options is { DryRun: true } ? "planned" : "done",
        };
}
