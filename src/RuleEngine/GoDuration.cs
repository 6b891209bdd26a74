namespace ClustermgrExporter.RuleEngine;

internal static partial class GoDuration
{
    public static double? ParseSeconds(string text)
    {
        var match = Pattern.Match(text);
        return match.Success
            ? match.Groups["number"].Captures.Zip(match.Groups["unit"].Captures, GetSeconds).Sum()
            : null;
    }

    private static double GetSeconds(Capture number, Capture unit) =>
        double.Parse(number.Value, CultureInfo.InvariantCulture)
        * unit.Value switch
        {
            "ns" => 1e-9,
            "us" or "µs" => 1e-6,
            "ms" => 1e-3,
            "s" => 1,
            "m" => 60,
            "h" => 3600,
            "d" => 86400,
            _ => 7 * 86400,
        };

    [GeneratedRegex(@"^((?<number>[0-9]+(\.[0-9]*)?|\.[0-9]+)(?<unit>ns|us|µs|ms|s|m|h|d|w))+$")]
    private static partial Regex Pattern { get; }
}
