using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.RuleEngine;

/// <summary>Compares the exporter's evaluator with promtool on random expressions over two clusters. The results must
/// be equal, although the exporter evaluates each cluster separately.</summary>
public sealed partial class RuleProofTests
{
    private const int Steps = 13;
    private const double Interval = 15;

    private static readonly string[] Names =
    [
        "a{cluster=\"x1\",member=\"1\"}",
        "a{cluster=\"x1\",member=\"2\"}",
        "a{cluster=\"y\",member=\"1\"}",
        "b{cluster=\"x1\",idc=\"z0\",member=\"1\"}",
        "b{cluster=\"x1\",idc=\"z1\",member=\"1\"}",
        "b{cluster=\"y\",idc=\"z0\",member=\"2\"}",
        "c{cluster=\"x1\"}",
        "c{cluster=\"y\"}",
        "d{cluster=\"x1\",member=\"1\"}",
        "d{cluster=\"y\",member=\"1\"}",
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task ThirtyRandomExpressionsEvaluateAsInPrometheus() => ProveAsync(seed: 1, rules: 30);

    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public Task FiveHundredRandomExpressionsEvaluateAsInPrometheus() => ProveAsync(seed: 2, rules: 500);

    private static async Task ProveAsync(int seed, int rules)
    {
        var random = new Random(seed);
        var samples = Names.ToDictionary(name => name, name => name[0] == 'd' ? Count(random) : Values(random));
        var writer = new RandomRule(random);
        List<string> expressions = [];
        while (expressions.Count < rules)
        {
            if (
                writer.Write() is var text
                && PromQlParser.Parse(text).Keeps(CustomRules.ClusterLabels)
                && !expressions.Contains(text)
            )
            {
                expressions.Add(text);
            }
        }

        var theirs = await RunPromtoolAsync(samples, expressions);

        var answers = 0;
        foreach (var expression in expressions)
        {
            var ours = Evaluate(samples, expression);
            Assert.True(theirs[expression] == ours, $"{expression}\nPrometheus: {theirs[expression]}\nours: {ours}");
            answers += ours is "" or Error ? 0 : 1;
        }
        Assert.True(answers > rules / 3, $"only {answers} of {rules} gave anything");
    }

    private const string Error = "error";

    /// <summary>Returns random small values, with occasional nulls that simulate failed scrapes.</summary>
    private static double?[] Values(Random random) =>
        [.. Enumerable.Range(0, Steps).Select(_ => random.Next(8) == 0 ? (double?)null : random.Next(4))];

    private static double?[] Count(Random random) =>
        [.. Enumerable.Range(0, Steps).Select(step => (double?)((1000 * step) + random.Next(900) + 1000))];

    private static string Evaluate(Dictionary<string, double?[]> samples, string expression)
    {
        var parsed = PromQlParser.Parse(expression);
        var found = new List<string>();
        foreach (var cluster in (string[])["x1", "y"])
        {
            var times = new SampleTimes();
            var store = new SeriesStore(times);
            for (var step = 0; step < Steps; step++)
            {
                var at = times.Add(step * Interval, 1e6);
                foreach (var (name, values) in samples.Where(series => series.Key.Contains($"\"{cluster}\"", default)))
                {
                    if (values[step] is { } value)
                    {
                        store.Add(name[..1], store.Labels.Intern([.. Labels(name)]), at, value);
                    }
                }
            }
            try
            {
                found.AddRange(
                    parsed
                        .EvaluateVector(new Instant(store, times.Last, (Steps - 1) * Interval))
                        .Select(element => Describe(element.Labels.Pairs, element.Value))
                );
            }
            catch (EvaluationException)
            {
                return Error;
            }
        }
        return string.Join(' ', found.Order(StringComparer.Ordinal));
    }

    private static async Task<Dictionary<string, string>> RunPromtoolAsync(
        Dictionary<string, double?[]> samples,
        List<string> expressions
    )
    {
        var file = new StringBuilder(
            "rule_files: []\nevaluation_interval: 15s\ntests:\n- interval: 15s\n  input_series:\n"
        );
        foreach (var (name, values) in samples)
        {
            var texts = values.Select(value => value?.ToString(CultureInfo.InvariantCulture) ?? "stale");
            file.Append(
                CultureInfo.InvariantCulture,
                $"  - {{series: {JsonSerializer.Serialize(name)}, values: \"{string.Join(' ', texts)}\"}}\n"
            );
        }
        file.Append("  promql_expr_test:\n");
        foreach (var expression in expressions)
        {
            file.Append(
                CultureInfo.InvariantCulture,
                $"  - {{expr: {JsonSerializer.Serialize(expression)}, eval_time: {(Steps - 1) * Interval}s}}\n"
            );
        }
        using var folder = new TempFolder();
        var (_, output) = await ExternalTool.RunAsync(
            "promtool",
            ["test", "rules", folder.Write("test.yaml", file.ToString())],
            null,
            Ct
        );
        var answers = expressions.ToDictionary(expression => expression, _ => "");
        var asked = "";
        foreach (var line in output.Split('\n').Select(line => line.Trim()))
        {
            if (Asked().Match(line) is { Success: true } question)
            {
                asked = JsonSerializer.Deserialize<string>($"\"{question.Groups[1].Value}\"")!;
                answers[asked] = line.Contains(", err: ", StringComparison.Ordinal) ? Error : "";
            }
            else if (line.StartsWith("got: ", StringComparison.Ordinal) && asked.Length > 0)
            {
                answers[asked] = string.Join(
                    ' ',
                    Element()
                        .Matches(line)
                        .Select(element =>
                            Describe(Labels(element.Groups[1].Value), ReadNumber(element.Groups[2].Value))
                        )
                        .Order(StringComparer.Ordinal)
                );
            }
        }
        return answers;
    }

    private static double ReadNumber(string text) =>
        text switch
        {
            "+Inf" => double.PositiveInfinity,
            "-Inf" => double.NegativeInfinity,
            _ => double.Parse(text, CultureInfo.InvariantCulture),
        };

    private static IEnumerable<KeyValuePair<string, string>> Labels(string series) =>
        Label()
            .Matches(series)
            .Where(label => label.Groups[1].Value != "__name__")
            .Select(label => KeyValuePair.Create(label.Groups[1].Value, label.Groups[2].Value))
            .OrderBy(label => label.Key, StringComparer.Ordinal);

    private static string Describe(IEnumerable<KeyValuePair<string, string>> labels, double value) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{{{string.Join(',', labels.Select(label => $"{label.Key}={label.Value}"))}}}{value:G10}"
        );

    [GeneratedRegex("^expr: \"(.*)\", time: ")]
    private static partial Regex Asked();

    [GeneratedRegex("(\\{[^}]*\\}) ([^ ,]+)")]
    private static partial Regex Element();

    [GeneratedRegex("(\\w+)=\"([^\"]*)\"")]
    private static partial Regex Label();
}
