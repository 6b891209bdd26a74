using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The flags of status, and their validation.</summary>
internal sealed class StatusFlags
{
    public const string NeedsExporter = $"--fail-on=firing needs a running exporter; name it with {ExporterFlags.Name}";

    private readonly WordOption _output = OutputFlag.Create();

    private readonly Option<string> _watch = new("--watch")
    {
        HelpName = "DURATION",
        Arity = ArgumentArity.ZeroOrOne,
        Description = "Repeat at this interval (without a value: 5s) and mark changes. Example: --watch=10s",
    };

    private readonly WordOption _failOn = Flag.Word(
        "--fail-on=SEVERITY",
        "Which alerts cause exit code 1. ticket: any that fires or is pending; page: the same, pages only; "
            + "now: any that fires; firing: pages that fire, according to the exporter "
            + "(default: ticket).",
        ["ticket", "page", "now", "firing"]
    );

    private readonly WordOption _exitCodes = Flag.Word(
        "--exit-codes=KIND",
        "nagios: 0 healthy, 1 a ticket, 2 a page, 3 unknown; or default, as above.",
        ["default", "nagios"]
    );

    private readonly WordOption _color = Flag.Word(
        "--color=WHEN",
        "auto, always or never (default: auto: on a terminal, without NO_COLOR).",
        ["auto", "always", "never"]
    );

    private readonly ExporterFlags _exporter = new(
        "Show the clusters as the exporter at this URL (or unix:/path) sees them, with its alerts; or none: poll the "
            + $"members. Falls back to polling the members {ExporterFlags.Default}"
    );

    private readonly Option<bool> _wide = Flag.Switch(
        "--wide",
        "Show all columns, and all details of each cluster even if there are several"
    );

    private readonly Option<bool> _verbose = Flag.Switch(
        "--verbose",
        "Also show what is as usual: the raft peers, the counts of volumes, and every switch. With --without-*, show "
            + "the affected volumes and the whole status"
    );
    private readonly Option<bool> _volumes = Flag.Switch(
        "--volumes",
        "Scan all volumes and show how many units they can still lose; pauses between requests, so that a member "
            + "is busy with it at most 20% of the time"
    );

    private readonly Option<string[]> _withoutHost = Flag.Texts(
        "--without-host=HOST",
        "Show which volumes would lose data or stop accepting writes without this blobnode, other process "
            + "or machine; may be repeated. Example: --without-host=10.1.0.1:8889"
    );

    private readonly Option<string[]> _withoutDisk = Flag.Texts(
        "--without-disk=ID",
        "Like --without-host, for a disk."
    );

    private readonly Option<string[]> _withoutRack = Flag.Texts(
        "--without-rack=[IDC/]RACK",
        "Like --without-host, for a whole rack. Example: --without-rack=z0/rack1"
    );

    private readonly Option<string[]> _withoutIdc = Flag.Texts(
        "--without-idc=IDC",
        "Like --without-host, for a whole IDC."
    );

    public ImmutableArray<Option> All =>
        [
            _output,
            _verbose,
            _wide,
            _watch,
            _failOn,
            _exitCodes,
            .. _exporter.All,
            _volumes,
            _withoutHost,
            _withoutDisk,
            _withoutRack,
            _withoutIdc,
            _color,
        ];

    /// <summary>Reads the options. The result is unusable if an error was added.</summary>
    public StatusOptions Read(FlagValues values, ExporterConfig? config, AdminSession session)
    {
        var exporter = _exporter.Find(values, config, session);
        var failOn = values.Word(_failOn);
        if (failOn == "firing" && exporter is null)
        {
            values.Errors.Add(NeedsExporter);
        }
        return new(
            _output.Json(values),
            values.Word(_color) switch
            {
                "always" => true,
                "never" => false,
                _ => null,
            },
            new ExitRule(
                failOn == "page" ? Severity.Page : Severity.Ticket,
                OnlyFiring: failOn == "firing",
                ForNagios: values.Word(_exitCodes) == "nagios",
                OnlyNow: failOn == "now"
            ),
            values.Text(_watch)?.Text.Length == 0
                ? TimeSpan.FromSeconds(5)
                : values.Read<TimeSpan?>(_watch, DurationText.Parse),
            exporter,
            values.IsSet(_wide),
            values.IsSet(_volumes)
        )
        {
            Verbose = values.IsSet(_verbose),
            SimulatedRemoval = new(
                [.. values.Texts(_withoutHost).Select(given => given.Text)],
                [.. values.Texts(_withoutDisk).Select(given => Disk(given, values)).OfType<ulong>()],
                [.. values.Texts(_withoutIdc).Select(given => given.Text)]
            )
            {
                Racks = [.. values.Texts(_withoutRack).Select(given => given.Text)],
            },
        };
    }

    /// <summary>Detects <c>status --exit-codes=nagios</c> without parsing, so that it also works for an invalid command
    /// line.</summary>
    public static bool AreForNagios(IReadOnlyList<string> args) =>
        args.Contains("status")
        && args.Append(Environment.GetEnvironmentVariable("CLUSTERMGR_EXPORTER_EXIT_CODES"))
            .Any(word => word is "nagios" or "--exit-codes=nagios");

    public bool NamesExporter(FlagValues values) =>
        values.Repeated(_exporter.All[0]).Any() && !_exporter.IsNone(values);

    private static ulong? Disk(FlagValue given, FlagValues values) =>
        values.Id(given.Text, $"{given.Origin} is {Quoted.From(given.Text)}; write a disk's id, such as 5");
}
