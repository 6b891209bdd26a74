namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>A rule with one injected fault, for mutation testing.</summary>
/// <param name="Rule">The mutated rule.</param>
/// <param name="Fault">A readable description of the mutation.</param>
internal sealed partial record Mutant(ShippedRule Original, ShippedRule Rule, string Fault)
{
    /// <summary>Returns the mutants of a rule. Each one inverts a comparison, drops the cluster label from an
    /// aggregation or join, drops a regex alternative, halves "for", shifts a threshold, shortens a range, or keeps the
    /// alert firing for a day.</summary>
    public static IEnumerable<Mutant> Of(ShippedRule rule)
    {
        var from = rule.Text.IndexOf("expr:", StringComparison.Ordinal);
        var to = rule.Text.IndexOf("\n    labels:", StringComparison.Ordinal) is var labels and > 0
            ? labels
            : rule.Text.Length;
        foreach (Match match in Comparison().Matches(rule.Text[..to]))
        {
            if (match.Index > from)
            {
                yield return Create(rule, match, Invert(match.Value));
            }
        }
        foreach (Match match in Grouping().Matches(rule.Text[..to]))
        {
            if (match.Index > from)
            {
                yield return Create(rule, match, match.Groups[1].Value + match.Groups[2].Value);
            }
        }
        foreach (Match match in Alternative().Matches(rule.Text[..to]))
        {
            if (match.Index > from)
            {
                yield return Create(rule, match, "");
            }
        }
        if (Wait().Match(rule.Text) is { Success: true } wait)
        {
            yield return Create(rule, wait, Halved(wait.Value));
        }
        if (!rule.IsAlert)
        {
            yield break;
        }
        foreach (Match match in Limit().Matches(rule.Text[..to]).Concat(Range().Matches(rule.Text[..to])))
        {
            if (match.Index < from)
            {
                continue;
            }
            foreach (var other in match.Value.EndsWith(']') ? [ShortenToASixth(match)] : ShiftThreshold(match.Value))
            {
                yield return Create(rule, match, other);
            }
        }
        // Mutation: the alert keeps firing for a day after the fault is fixed.
        if (Keeps().Match(rule.Text) is { Success: true } keeps)
        {
            yield return Create(rule, keeps, "keep_firing_for: 1d");
        }
        else if (Labels().Match(rule.Text) is { Success: true } start)
        {
            yield return Create(rule, start, "keep_firing_for: 1d\n    labels:");
        }
    }

    public override string ToString() => $"{Original.Name}: {Fault}";

    private static Mutant Create(ShippedRule rule, Match match, string by)
    {
        var text = rule.Text[..match.Index] + by + rule.Text[(match.Index + match.Length)..];
        var line = rule.Text[(rule.Text.LastIndexOf('\n', match.Index) + 1)..rule.Text.IndexOf('\n', match.Index)]
            .Trim();
        return new Mutant(rule, rule with { Text = text }, $"\"{match.Value}\" is \"{by}\" in: {line}");
    }

    private static string Invert(string comparison) =>
        comparison switch
        {
            "==" => "!=",
            "!=" => "==",
            ">" => "<=",
            "<" => ">=",
            ">=" => "<",
            "<=" => ">",
            _ => throw new ArgumentOutOfRangeException(nameof(comparison), comparison, "not a comparison"),
        };

    /// <summary>Returns mutated thresholds: 0 becomes 10, a small integer changes by 1, and other values by a factor of
    /// 1.4.</summary>
    private static string[] ShiftThreshold(string limit)
    {
        var value = double.Parse(limit, System.Globalization.CultureInfo.InvariantCulture);
        return value == 0 ? ["10"]
            : value <= 10 && value % 1 == 0 ? [Text(value + 1), Text(value - 1)]
            : [Text(value * 1.4), Text(value / 1.4)];

        static string Text(double number) =>
            number.ToString("0.####", System.Globalization.CultureInfo.InvariantCulture);
    }

    private static string ShortenToASixth(Match range)
    {
        var unit = range.Groups[2].Value switch
        {
            "d" => 86400,
            "h" => 3600,
            _ => 60,
        };
        return $"[{int.Parse(range.Groups[1].Value, System.Globalization.CultureInfo.InvariantCulture) * unit / 6}s]";
    }

    private static string Halved(string wait)
    {
        var unit = wait[^1] switch
        {
            'h' => 3600,
            'm' => 60,
            _ => 1,
        };
        return $"for: {int.Parse(wait[5..^1], System.Globalization.CultureInfo.InvariantCulture) * unit / 2}s";
    }

    // Matches comparison operators, except label matchers inside braces and text in comments.
    [GeneratedRegex("""(?<![=!<>])(==|!=|>=|<=|>|<)(?![=~>])(?![^{}\n]*\})(?<!#[^\n]*)""")]
    private static partial Regex Comparison();

    [GeneratedRegex("""((?:by|on) \()cluster(?:, )?([a-z_, ]*\))""")]
    private static partial Regex Grouping();

    // Matches the threshold after an inequality. Skips 2^53, which is the limit of exact floats and not a threshold.
    [GeneratedRegex(
        """(?<=(?:>=|<=|>|<) )(?!9007199254740992)[0-9]+(?:\.[0-9]+)?(?![0-9.])(?![^{}\n]*\})(?<!#[^\n]*)"""
    )]
    private static partial Regex Limit();

    // Matches ranges, except [1m] and [5m]. Those bridge a failed scrape and an election, which other tests cover.
    [GeneratedRegex("""\[(?![15]m\])([0-9]+)([mhd])\](?<!#[^\n]*)""")]
    private static partial Regex Range();

    // Matches one alternative in a regex label matcher, such as "a|" in =~"a|b".
    [GeneratedRegex("""(?<==~"[a-z_|]*)(?<=["|])[a-z_]+\||\|[a-z_]+(?=")""")]
    private static partial Regex Alternative();

    [GeneratedRegex("(?<=\n    )for: [0-9]+[hms]")]
    private static partial Regex Wait();

    [GeneratedRegex("(?<=\n    )keep_firing_for: [0-9]+[hms]")]
    private static partial Regex Keeps();

    [GeneratedRegex("(?<=\n    )labels:")]
    private static partial Regex Labels();
}
