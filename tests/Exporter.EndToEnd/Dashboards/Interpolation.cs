namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Substitutes dashboard variables in a query, as Grafana's Prometheus data source does.</summary>
/// <param name="Range">The time range that is selected in the dashboard.</param>
/// <param name="Chosen">The selected values by variable name. Other variables are set to All.</param>
internal sealed partial record Interpolation(
    Dashboard Dashboard,
    TimeSpan Range,
    TimeSpan ScrapeInterval,
    ImmutableDictionary<string, ImmutableArray<string>> Chosen
)
{
    /// <summary>Grafana's maxDataPoints for a panel of normal width.</summary>
    private const int Points = 1000;

    /// <summary>Grafana's $__interval, which is never shorter than the scrape interval of the data source.</summary>
    public TimeSpan Interval =>
        TimeSpan.FromSeconds(Math.Max(ScrapeInterval.TotalSeconds, Math.Round(Range.TotalSeconds / Points)));

    public string Of(string query) =>
        Variable()
            .Replace(
                // The forecast of free space needs a day of data. Tests have less, so use the displayed range.
                query
                    .Replace("offset 1d", "offset $__range", StringComparison.Ordinal)
                    .Replace("[2d:1h]", "[2s:1s]", StringComparison.Ordinal)
                    .Replace("[3d:1h]) / 86400", "[2s:1s]) / $__range_s", StringComparison.Ordinal),
                match =>
                {
                    var name = match.Groups[1].Value + match.Groups[2].Value;
                    return name switch
                    {
                        "__interval" => Seconds(Interval),
                        "__rate_interval" => Seconds(
                            TimeSpan.FromSeconds(
                                Math.Max((Interval + ScrapeInterval).TotalSeconds, 4 * ScrapeInterval.TotalSeconds)
                            )
                        ),
                        "__range" => Seconds(Range),
                        "__range_s" => Range.TotalSeconds.ToString(CultureInfo.InvariantCulture),
                        _ when Dashboard.Variables.FirstOrDefault(variable => Dashboard.Text(variable, "name") == name)
                                is { } variable => Value(variable, name),
                        _ => match.Value, // such as the $1 of label_replace
                    };
                }
            );

    private string Value(System.Text.Json.Nodes.JsonObject variable, string name)
    {
        var many = variable["multi"]?.GetValue<bool>() is true;
        if (!Chosen.TryGetValue(name, out var values))
        {
            return many
                ? Dashboard.Text(variable, "allValue")
                : throw new InvalidOperationException($"{name} must be selected");
        }
        if (!many)
        {
            return values
                .Single()
                .Replace("\\", "\\\\", StringComparison.Ordinal)
                .Replace("\"", "\\\"", StringComparison.Ordinal);
        }
        // Escape regex metacharacters with two backslashes, because the regex is inside a PromQL string.
        string[] escaped = [.. values.Select(value => Special().Replace(value, "\\\\$0"))];
        return escaped is [var only] ? only : $"({string.Join('|', escaped)})";
    }

    private static string Seconds(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds}s");

    [GeneratedRegex(@"\$(?:\{(\w+)(?::\w+)?\}|(\w+))")]
    private static partial Regex Variable();

    [GeneratedRegex(@"[\\^$*+?.()|\[\]{}]")]
    private static partial Regex Special();
}
