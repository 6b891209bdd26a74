namespace ClustermgrExporter.Tests.Support;

/// <summary>Parses sample lines of the exporter's /metrics output: metric{label="value"} number.</summary>
internal static class SampleLine
{
    extension(ClusterRuleEvaluator evaluator)
    {
        /// <summary>Adds all samples of a /metrics body to the evaluator.</summary>
        public void AddLines(string page, int sample)
        {
            foreach (var line in page.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            {
                var cut = line.LastIndexOf(' ');
                var (metric, labels) = ParseSeries(line[..cut]);
                evaluator.Store.Add(metric, evaluator.InternLabels(labels), sample, ParseValue(line.AsSpan(cut + 1)));
            }
        }
    }

    /// <summary>Parses metric{label="value"} into the metric name and its sorted labels.</summary>
    public static (string Metric, KeyValuePair<string, string>[] Labels) ParseSeries(string text)
    {
        var open = text.IndexOf('{', StringComparison.Ordinal);
        if (open < 0)
        {
            return (text, []);
        }
        var labels = new List<KeyValuePair<string, string>>();
        var at = open + 1;
        while (text[at] != '}')
        {
            var equals = text.IndexOf('=', at);
            var name = text[at..equals];
            var value = new StringBuilder();
            for (at = equals + 2; text[at] != '"'; at++)
            {
                value.Append(
                    text[at] != '\\' ? text[at]
                    : text[++at] == 'n' ? '\n'
                    : text[at]
                );
            }
            if (value.Length > 0)
            {
                labels.Add(KeyValuePair.Create(name, value.ToString()));
            }
            at += text[at + 1] == ',' ? 2 : 1;
        }
        labels.Sort(static (left, right) => string.CompareOrdinal(left.Key, right.Key));
        return (text[..open], [.. labels]);
    }

    public static double ParseValue(ReadOnlySpan<char> text) =>
        text switch
        {
            "NaN" => double.NaN,
            "+Inf" => double.PositiveInfinity,
            "-Inf" => double.NegativeInfinity,
            _ => double.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture),
        };
}
