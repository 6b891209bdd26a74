namespace Clustermgr.Formatting;

public static partial class DurationText
{
    public static readonly TimeSpan Min = TimeSpan.FromMilliseconds(100);
    public static readonly TimeSpan Max = TimeSpan.FromHours(1);

    private static readonly (string Unit, long Milliseconds)[] Units =
    [
        ("y", 31_536_000_000),
        ("w", 604_800_000),
        ("d", 86_400_000),
        ("h", 3_600_000),
        ("m", 60_000),
        ("s", 1000),
        ("ms", 1),
    ];

    private static string OutOfBounds => $" is out of bounds; it must be from {Format(Min)} to {Format(Max)}";

    public static Parsed<TimeSpan?> Parse(string text) =>
        Milliseconds(text) is not { } milliseconds ? new Invalid(Quoted.From(text) + DescribeError(text))
        : milliseconds < Min.TotalMilliseconds || milliseconds > Max.TotalMilliseconds
            ? new Invalid(Quoted.From(text) + OutOfBounds)
        : TimeSpan.FromMilliseconds(milliseconds);

    /// <summary>Accepts every duration of Prometheus and Alertmanager, including a bare 0.</summary>
    public static TimeSpan? ParseUnbounded(string text) =>
        Milliseconds(text == "0" ? "0s" : text) is { } milliseconds
        && milliseconds <= TimeSpan.MaxValue.TotalMilliseconds / 2
            ? TimeSpan.FromMilliseconds(milliseconds)
            : null;

    /// <summary>Formats a duration exactly, to the millisecond, and omits units that are zero.</summary>
    public static string Format(TimeSpan duration)
    {
        var rest = (long)duration.TotalMilliseconds;
        if (rest == 0)
        {
            return "0s";
        }
        var text = new StringBuilder();
        foreach (var (unit, milliseconds) in Units.SkipWhile(unit => unit.Unit != "d"))
        {
            if (rest >= milliseconds)
            {
                text.Append(CultureInfo.InvariantCulture, $"{rest / milliseconds}{unit}");
            }
            rest %= milliseconds;
        }

        return text.ToString();
    }

    /// <summary>Formats an elapsed time with its two largest units, such as "1h3m".</summary>
    public static string FormatRough(TimeSpan time) =>
        time switch
        {
            { TotalDays: >= 1 } => $"{(int)time.TotalDays}d{time.Hours}h",
            { TotalHours: >= 1 } => $"{(int)time.TotalHours}h{time.Minutes}m",
            { TotalMinutes: >= 1 } => $"{(int)time.TotalMinutes}m{time.Seconds}s",
            _ => $"{(int)time.TotalSeconds}s",
        };

    public static Message Describe(TimeSpan time) => Message.ForDuration(FormatRough(time));

    private static string DescribeError(string text) =>
        text.Length > 0 && text.All(character => character == '0') ? OutOfBounds
        : text.StartsWith('-') ? $" is negative; write a duration from {Format(Min)} to {Format(Max)}, such as 5s"
        : text.Length is > 0 and < 10 && text.All(char.IsAsciiDigit) ? $" has no unit; write {text}s or {text}ms"
        : " is not a duration; write whole numbers with units, such as 500ms, 5s or 1m30s";

    private static long? Milliseconds(string text) =>
        text.Length > 0 && Pattern().Match(text) is { Success: true } match
            ? Units
                .Zip(match.Groups.Values.Skip(1))
                .Where(part => part.Second.Success)
                .Sum(part => long.Parse(part.Second.Value, CultureInfo.InvariantCulture) * part.First.Milliseconds)
            : null;

    /// <summary>Matches the units in descending order. The limits on digits keep the sum from overflowing.</summary>
    [GeneratedRegex(
        @"^(?:([0-9]{1,6})y)?(?:([0-9]{1,9})w)?"
            + @"(?:([0-9]{1,9})d)?(?:([0-9]{1,9})h)?(?:([0-9]{1,9})m)?(?:([0-9]{1,9})s)?(?:([0-9]{1,9})ms)?\z"
    )]
    private static partial Regex Pattern();
}
