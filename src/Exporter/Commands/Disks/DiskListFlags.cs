using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Disks;

internal sealed class DiskListFlags
{
    /// <summary>Above this number of disks, the list shows only hosts by default, not individual disks.</summary>
    public const int MaxDisks = 200;

    private static readonly string[] States =
    [
        "normal",
        "readonly",
        "broken",
        "repairing",
        "repaired",
        "dropping",
        "dropped",
        "silent",
        "failed",
        "hung",
        "suspect",
        "corrupt",
        "slow",
        "unmeasured",
    ];

    private readonly Option<string[]> _idc = Flag.Texts("--idc=IDC", "Only this IDC; may be repeated.");

    private readonly Option<string[]> _host = Flag.Texts(
        "--host=HOST",
        "Only this blobnode; may be repeated. Example: --host=10.1.0.1:8889"
    );

    private readonly Option<string[]> _state = Flag.Texts(
        "--state=STATE",
        $"Only disks in this state: {string.Join(", ", States[..^1])} or {States[^1]}; may be repeated. Example: "
            + "--state=broken"
    );

    private readonly WordOption _sort = Flag.Word(
        "--sort=ORDER",
        "Sort by name, or the fullest first: by bytes (used) or by chunks (default: name).",
        ["name", "used", "chunks"]
    );

    private readonly Option<bool> _disks = Flag.Switch("--disks", "Show each disk, however many there are");

    public ImmutableArray<Symbol> All => [_idc, _host, _state, _sort, _disks];

    public DiskListOptions Read(FlagValues values)
    {
        var states = values.Texts(_state);
        values.Errors.AddRange(
            states
                .Where(state => !States.Contains(state.Text))
                .Select(state =>
                    $"{state.Origin} is {Quoted.From(state.Text)}{WordSuggestion.Hint(state.Text, States)}"
                )
        );
        return new(
            [.. values.Texts(_idc).Select(given => given.Text)],
            [.. values.Texts(_host).Select(given => given.Text)],
            [.. states.Select(state => state.Text)],
            values.Word(_sort),
            values.IsSet(_disks)
        );
    }
}
