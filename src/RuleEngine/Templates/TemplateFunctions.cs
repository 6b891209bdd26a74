using System.Collections.Frozen;

namespace ClustermgrExporter.RuleEngine.Templates;

/// <summary>Prometheus' template functions. Values are strings, numbers, booleans, query rows and lists of
/// rows.</summary>
internal static partial class TemplateFunctions
{
    /// <summary>Patterns from templates run in linear time, as in Go.</summary>
    private const RegexOptions Linear = RegexOptions.NonBacktracking | RegexOptions.CultureInvariant;

    private static readonly string[] LargePrefixes = ["k", "M", "G", "T", "P", "E", "Z", "Y"];
    private static readonly string[] BinaryPrefixes = ["ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi"];
    private static readonly string[] SmallPrefixes = ["m", "u", "n", "p", "f", "a", "z", "y"];

    /// <summary>All supported functions. <see cref="TemplatePipeline"/> evaluates "and" and "or" itself.</summary>
    public static readonly FrozenSet<string> Names = FrozenSet.ToFrozenSet([
        "and",
        "eq",
        "first",
        "ge",
        "gt",
        "humanize",
        "humanize1024",
        "humanizeDuration",
        "humanizePercentage",
        "humanizeTimestamp",
        "index",
        "label",
        "le",
        "len",
        "lt",
        "match",
        "ne",
        "not",
        "or",
        "printf",
        "query",
        "reReplaceAll",
        "sortByLabel",
        "stripPort",
        "title",
        "toLower",
        "toUpper",
        "urlquery",
        "value",
    ]);

    /// <exception cref="FormatException">The function is unknown, or does not accept these arguments.</exception>
    public static object? Call(string name, object?[] values, Func<string, IReadOnlyList<QueryRow>> query) =>
        (name, values) switch
        {
            ("query", [string text]) => query(text),
            ("first", [IReadOnlyList<QueryRow> rows]) => rows.Count > 0
                ? rows[0]
                : throw new FormatException("first was called on an empty result"),
            ("len", [IReadOnlyList<QueryRow> rows]) => (double)rows.Count,
            ("label", [string label, QueryRow row]) => row.Labels.GetValueOrDefault(label, ""),
            ("value", [QueryRow row]) => row.Value,
            ("index", [IReadOnlyDictionary<string, string> labels, string label]) => labels.GetValueOrDefault(
                label,
                ""
            ),
            ("match", [string pattern, string text]) => Regex.IsMatch(text, pattern, Linear),
            ("stripPort", [string address]) => Port.Replace(address, "$1"),
            ("sortByLabel", [string label, IReadOnlyList<QueryRow> rows]) => rows.OrderBy(
                    row => row.Labels.GetValueOrDefault(label, ""),
                    StringComparer.Ordinal
                )
                .ToList(),
            ("printf", [string format, .. var rest]) => Format(format, rest),
            ("urlquery", [string text]) => Uri.EscapeDataString(text).Replace("%20", "+", StringComparison.Ordinal),
            ("reReplaceAll", [string pattern, string replacement, string text]) => Regex.Replace(
                text,
                pattern,
                replacement,
                Linear
            ),
            ("not", [var value]) => !IsTrue(value),
            ("toUpper", [string text]) => text.ToUpperInvariant(),
            ("title", [string text]) => Regex.Replace(text, @"(?<![\w'])\w", first => first.Value.ToUpperInvariant()),
            ("toLower", [string text]) => text.ToLowerInvariant(),
            (_, [string text]) when name.StartsWith("humanize", StringComparison.Ordinal) => Call(
                name,
                [double.Parse(text, CultureInfo.InvariantCulture)],
                query
            ),
            ("humanize", [double number]) => Humanize(number),
            ("humanize1024", [double number]) => Scale(number, 1024, BinaryPrefixes),
            ("humanizeDuration", [double number]) => Duration(number),
            ("humanizeTimestamp", [double number]) => Timestamp(number),
            ("humanizePercentage", [double number]) => GoText.FormatSignificant(number * 100, 4) + "%",
            ("eq", [double a, double b]) => a == b,
            ("eq", [string a, string b]) => a == b,
            ("ne", [double a, double b]) => a != b,
            ("ne", [string a, string b]) => a != b,
            ("gt", [double a, double b]) => a > b,
            ("ge", [double a, double b]) => a >= b,
            ("lt", [double a, double b]) => a < b,
            ("le", [double a, double b]) => a <= b,
            _ => throw new FormatException(
                $"{name} of {(values.Length == 0 ? "nothing" : string.Join(", ", values.Select(DescribeType)))} is not supported by the exporter"
            ),
        };

    /// <summary>Tests a condition as Go templates do: empty and zero values are false.</summary>
    public static bool IsTrue(object? value) =>
        value switch
        {
            bool truth => truth,
            double number => number != 0,
            string text => text.Length > 0,
            IReadOnlyList<QueryRow> rows => rows.Count > 0,
            IReadOnlyDictionary<string, string> labels => labels.Count > 0,
            _ => value is not null,
        };

    public static string Print(object? value) =>
        value switch
        {
            string text => text,
            double number => GoText.FormatShortest(number),
            bool truth => truth ? "true" : "false",
            IReadOnlyDictionary<string, string> =>
                $"map[{string.Join(' ', Enumerate(value).Select(label => $"{label.Key}:{label.Item}"))}]",
            _ => "<no value>",
        };

    /// <summary>Returns the items for a range block: query rows with their indexes, or labels sorted by name.</summary>
    public static IEnumerable<(object Key, object Item)> Enumerate(object? value) =>
        value switch
        {
            IReadOnlyList<QueryRow> rows => rows.Select((row, index) => ((object)(double)index, (object)row)),
            IReadOnlyDictionary<string, string> labels => labels
                .OrderBy(label => label.Key, StringComparer.Ordinal)
                .Select(label => ((object)label.Key, (object)label.Value)),
            _ => throw new FormatException("range needs rows"),
        };

    [GeneratedRegex(@"^(?:\[(?<1>.*)\]|(?<1>[^:]*)):\d*$")]
    private static partial Regex Port { get; }

    private static string DescribeType(object? value) =>
        value switch
        {
            string => "a text",
            double => "a number",
            QueryRow => "a row",
            IReadOnlyList<QueryRow> => "rows",
            _ => "something",
        };

    private static string Format(string format, object?[] values)
    {
        var next = 0;
        return CliCommand.Replace(format, verb =>
        {
            var (flags, width) = (verb.Groups["flags"].Value, Parse(verb.Groups["width"].Value));
            var digits = verb.Groups["digits"] is { Success: true } given ? Parse(given.Value) : (int?)null;
            var letter = verb.Groups["letter"].Value;
            if (letter is "" or "%")
            {
                return letter == "%" ? "%" : throw new FormatException("printf has an incomplete format specifier");
            }
            var value = next < values.Length ? values[next++] : throw new FormatException("printf has too few values");
            var text = (letter, value) switch
            {
                ("q", string quoted) => GoText.Quote(quoted),
                ("f", double number) => GoText.FormatFixed(number, digits ?? 6),
                ("e", double number) => GoText.FormatExponent(number, digits ?? 6),
                ("g" or "v", double number) when digits is { } most => GoText.FormatSignificant(number, most),
                ("s", string whole) when digits < whole.Length => whole[..digits.Value],
                ("s" or "v" or "g", _) => Print(value),
                _ => throw new FormatException($"printf knows no %{letter} here"),
            };
            return GoText.Pad(text, flags, width, isNumber: value is double);
        });
    }

    [GeneratedRegex(
        @"%(?<flags>[-+0 ]*)(?<width>[0-9]{0,3})(\.(?<digits>[0-9]{0,3}))?(?<letter>.?)",
        RegexOptions.Singleline
    )]
    private static partial Regex CliCommand { get; }

    private static int Parse(string digits) => int.Parse($"0{digits}", CultureInfo.InvariantCulture);

    private static string Humanize(double number)
    {
        if (number == 0 || Math.Abs(number) is >= 1 or double.NaN)
        {
            return Scale(number, 1000, LargePrefixes);
        }
        var prefix = "";
        for (var i = 0; i < SmallPrefixes.Length && Math.Abs(number) < 1; i++)
        {
            (prefix, number) = (SmallPrefixes[i], number * 1000);
        }
        return GoText.FormatSignificant(number, 4) + prefix;
    }

    private static string Scale(double number, double unit, string[] prefixes)
    {
        var prefix = "";
        for (var i = 0; i < prefixes.Length && Math.Abs(number) >= unit && double.IsFinite(number); i++)
        {
            (prefix, number) = (prefixes[i], number / unit);
        }
        return GoText.FormatSignificant(number, 4) + prefix;
    }

    /// <summary>Formats a Unix time as Go does: 2026-01-02 03:04:05.25 +0000 UTC.</summary>
    private static string Timestamp(double seconds) =>
        Math.Abs(seconds) <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTime.UnixEpoch.AddSeconds(seconds).ToString("yyyy-MM-dd HH:mm:ss.FFF", CultureInfo.InvariantCulture)
                + " +0000 UTC"
            : GoText.FormatSignificant(seconds, 4);

    private static string Duration(double number)
    {
        if (number == 0 || !double.IsFinite(number))
        {
            return GoText.FormatSignificant(number, 4) + (number == 0 ? "s" : "");
        }
        if (Math.Abs(number) < 1)
        {
            return Humanize(number) + "s";
        }
        var sign = number < 0 ? "-" : "";
        var seconds = (long)Math.Abs(number);
        var days = seconds / 86400;
        var hours = seconds / 3600 % 24;
        var minutes = seconds / 60 % 60;
        return sign
            + (
                days > 0 ? $"{days}d {hours}h {minutes}m {seconds % 60}s"
                : hours > 0 ? $"{hours}h {minutes}m {seconds % 60}s"
                : minutes > 0 ? $"{minutes}m {seconds % 60}s"
                : GoText.FormatSignificant(Math.Abs(number), 4) + "s"
            );
    }
}
