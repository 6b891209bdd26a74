namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>The labels and the value of one series in the result of a query.</summary>
internal sealed record ShownRow(Dictionary<string, string> Labels, double Value);

/// <summary>The queries of the tiles and tables in open rows, of the graphs above the first row, and of the row
/// "Repair". promtool evaluates them beside the shipped rules.</summary>
internal static partial class ShippedQueries
{
    /// <summary>Names are such as "cluster/Broken disks/A".</summary>
    public static readonly Dictionary<string, string> ByName = (
        from name in (string[])["cluster", "fleet"]
        from query in SelectPanels(Dashboard.Load(GoldenFile.GetRepositoryRoot(), name)).SelectMany(Dashboard.QueriesOf)
        select ($"{name}/{query.Panel}/{query.RefId}", Interpolate(query.Expression))
    ).ToDictionary();

    public static readonly HashSet<string> Metrics = FindMetrics(ByName);

    public static Task<ILookup<(string Query, TimeSpan At), ShownRow>> EvaluateAsync(
        InputSeries input,
        IEnumerable<TimeSpan> times,
        CancellationToken ct
    ) => EvaluateAsync(ByName, input, times, ct);

    public static HashSet<string> FindMetrics(Dictionary<string, string> queries) =>
        [
            .. PromtoolRules.Shipped.Metrics,
            .. queries.Values.SelectMany(query => Regex.Matches(query, @"clustermgr_\w+")).Select(match => match.Value),
        ];

    public static async Task<ILookup<(string Query, TimeSpan At), ShownRow>> EvaluateAsync(
        Dictionary<string, string> queries,
        InputSeries input,
        IEnumerable<TimeSpan> times,
        CancellationToken ct
    )
    {
        // No result is expected, so promtool prints each one after its query. A comment names the query and the time.
        var tests =
            from at in times
            from query in queries
            let text = JsonSerializer.Serialize($"{query.Value} # {query.Key}@{at.TotalSeconds}")
            select $"  - {{expr: {text}, eval_time: {at.TotalSeconds}s}}";
        using var folder = new TempFolder();
        var test = input.TestFile(
            folder.Write("rules.yaml", PromtoolRules.Shipped.WithoutTexts.Text),
            FindMetrics(queries),
            tests
        );
        var (_, output) = await ExternalTool.RunAsync(
            "promtool",
            ["test", "rules", folder.Write("test.yaml", test)],
            null,
            ct
        );

        // Lines of stdout can arrive between those of one result.
        var lines = output.Split('\n').Where(line => Regex.IsMatch(line, @"^\s+(expr|got): ")).ToList();
        Assert.DoesNotContain(lines, line => line.Contains(", err: ", StringComparison.Ordinal));
        return (
            from result in Result().Matches(string.Join('\n', lines))
            let at = TimeSpan.FromSeconds(SampleLine.ParseValue(result.Groups["at"].Value))
            from row in Row().Matches(result.Groups["rows"].Value)
            let labels = Label()
                .Matches(row.Value)
                .ToDictionary(label => label.Groups[1].Value, label => label.Groups[2].Value)
            select (
                Key: (result.Groups["query"].Value, at),
                Row: new ShownRow(labels, SampleLine.ParseValue(row.Groups[1].Value))
            )
        ).ToLookup(found => found.Key, found => found.Row);
    }

    private static IEnumerable<JsonObject> SelectPanels(Dashboard dashboard)
    {
        var open = Dashboard.Objects(dashboard.Json, "panels").ToList();
        return open.TakeWhile(Dashboard.IsShown)
            .Union(open.Where(panel => Dashboard.Text(panel, "type") is "stat" or "table"))
            .Concat(
                open.Where(row => Dashboard.Text(row, "title") == "Repair")
                    .SelectMany(row => Dashboard.Objects(row, "panels"))
            );
    }

    public static string Interpolate(string query, string step = "15s") =>
        new StringBuilder(query)
            .Replace("$cluster", "prod")
            .Replace("$idc", ".*")
            .Replace("$member", ".*")
            .Replace("$__range", "6h")
            .Replace("$__rate_interval", "4m")
            .Replace("$__interval", step)
            .ToString();

    [GeneratedRegex("""# (?<query>[^"@]+)@(?<at>\d+)", time: .*\n\s*got: (?<rows>.*)""")]
    private static partial Regex Result();

    [GeneratedRegex("""\{(?:[^}"]|"[^"]*")*\} ([^\s,]+)""")]
    private static partial Regex Row();

    [GeneratedRegex("(\\w+)=\"([^\"]*)\"")]
    private static partial Regex Label();
}
