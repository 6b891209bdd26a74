using Clustermgr.Admin;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Admin;

internal sealed class WriteFlags
{
    public const string Force = "--force";

    private readonly Option<bool> _yes = Flag.Switch("--yes", "Send without confirmation; required without a terminal");

    private readonly Option<bool> _dryRun = Flag.Switch(
        "--dry-run",
        "Check everything, print the request, and send nothing"
    );

    private readonly Option<bool> _force = Flag.Switch(Force, "Override the safety checks that allow it");

    private readonly Option<string> _wait = Flag.Text(
        "--wait=DURATION",
        "How long to wait until the change takes effect (default: 30s). Example: --wait=1m"
    );

    private readonly WordOption _output = OutputFlag.Create();

    public ClusterFlags Clusters { get; } = new(mustBeNamed: true);

    public ExporterFlags Exporters { get; } = new();

    public ImmutableArray<Option> All => [.. Clusters.All, .. Exporters.All, _yes, _dryRun, _force, _wait, _output];

    /// <summary>Whether JSON output is requested. JSON disables the confirmation prompt, so it requires --yes or
    /// --dry-run.</summary>
    public bool Json(FlagValues values)
    {
        // Ignore the environment variable: it may be set for read commands, and must not disable the prompt.
        var json = values.IsGiven(_output) && _output.Json(values);
        if (json && !(IsOnCommandLine(_yes, values) || values.IsSet(_dryRun)))
        {
            values.Errors.Add(
                $"{_output.Name}=json disables the confirmation prompt; give {_yes.Name} or {_dryRun.Name} with it"
            );
        }
        return json;
    }

    public WriteOptions? Read(FlagValues values)
    {
        var wait = values.Read<TimeSpan?>(_wait, DurationText.Parse) ?? TimeSpan.FromSeconds(30);
        var dryRun = values.Switch(_dryRun);
        if (dryRun is { ByFlag: false, Text: "true" })
        {
            values.Warnings.Add($"{dryRun.Origin} is true: nothing is sent");
        }
        var options = new WriteOptions(
            IsOnCommandLine(_yes, values),
            dryRun?.Text == "true",
            IsOnCommandLine(_force, values),
            wait
        );
        return values.Errors.Count > 0 ? null : options;
    }

    /// <summary>Reads a flag from the command line only: a leftover environment variable is not consent.</summary>
    private static bool IsOnCommandLine(Option<bool> option, FlagValues values)
    {
        if (values.Switch(option) is not { } given)
        {
            return false;
        }
        if (!given.ByFlag)
        {
            values.Warnings.Add($"{given.Origin} is ignored: {option.Name} is accepted only on the command line");
        }
        return given is { ByFlag: true, Text: "true" };
    }
}
