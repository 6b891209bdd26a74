namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Plays rule-cases.txt through the rules for Prometheus, and through those of the tickets.</summary>
public sealed class RuleCaseTests
{
    private static readonly Dictionary<string, string[]> Cases = AlertFiles
        .Text("tests/Exporter.Scenarios/Alerts/rule-cases.txt")
        .TrimEnd()
        .Split("\n\n")
        .Skip(1)
        .Select(text => text.Split(": ", 2))
        .ToDictionary(parts => parts[0], parts => parts[1].Split('\n'));

    public static TheoryData<string> Names => [.. Cases.Keys];

    internal static IEnumerable<InputSeries> Inputs => Cases.Values.Select(lines => Scrape(lines[1..]));

    [Theory]
    [MemberData(nameof(Names))]
    public void TheSeriesRaiseExactlyTheListedAlerts(string name)
    {
        var input = Scrape(Cases[name][1..]);

        var fired =
            from alert in input.Evaluate(Matrix.Rules).Firings.Concat(input.Evaluate(Matrix.Tickets).Firings)
            select $"{alert.Alert} {alert.GetLabel("cluster")} {alert.From.TotalMinutes}-{alert.To.TotalMinutes}";

        var expected = Cases[name][0].Split("; ").SelectMany(Expand);
        Assert.True(expected.Order().SequenceEqual(fired.Order()), $"{name}: {string.Join("; ", fired.Order())}");
    }

    private static InputSeries Scrape(string[] lines)
    {
        var rows = (
            from line in lines.SelectMany(Expand)
            let words = $"{line} 0".Split(' ', '-')
            let isOfRules = Regex.IsMatch(words[2], @"^(ALERTS|\w+:)")
            let series = (isOfRules ? "" : "clustermgr_") + Regex.Replace(words[2], @"=(\w+)", "=\"$1\"")
            select (
                First: Parse(words[0]),
                Last: Parse(words[1]),
                Series: series,
                Value: double.Parse(words[3], CultureInfo.InvariantCulture),
                Growth: Parse(words[4])
            )
        ).ToList();
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        foreach (var minute in Enumerable.Range(0, rows.Max(row => row.Last) + 1))
        {
            input.Add([
                new("clustermgr_exporter_build_info", "1"),
                .. from row in rows
                where row.First <= minute && minute <= row.Last
                select KeyValuePair.Create(
                    row.Series,
                    FormattableString.Invariant($"{row.Value + (minute * row.Growth)}")
                ),
            ]);
        }
        return input;
    }

    private static IEnumerable<string> Expand(string text) =>
        Regex.Match(text, @"\*(\d+)") is { Success: true } many
            ? Enumerable.Range(0, Parse(many.Groups[1].Value)).Select(i => text.Replace(many.Value, $"{i}"))
            : [text];

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);
}
