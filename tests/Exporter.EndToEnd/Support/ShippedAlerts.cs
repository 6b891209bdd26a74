namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Provides the shipped files in alerts/, adapted to the addresses and paths of a test.</summary>
internal static partial class ShippedAlerts
{
    /// <summary>The receiver of pages in the README's route.</summary>
    public const string Pager = "pager";

    private const string RulesFile = "clustermgr.rules.yaml";

    public static string Rules => Read(RulesFile);

    /// <summary>Returns prometheus.example.yaml with the test's addresses and rule file.</summary>
    public static string Prometheus(IEnumerable<Uri> exporters, Uri alertmanager, int ownPort, string rulesPath) =>
        Replace(
            Read("prometheus.example.yaml"),
            ($"\n  - {RulesFile}\n", $"\n  - {rulesPath}\n", 1),
            (
                "\n      - targets: ['127.0.0.1:19998']\n",
                $"\n      - targets: [{string.Join(", ", exporters.Select(url => $"'{url.Authority}'"))}]\n",
                1
            ),
            ("'127.0.0.1:9090'", $"'127.0.0.1:{ownPort}'", 1),
            ("'127.0.0.1:9093'", $"'{alertmanager.Authority}'", 2)
        );

    /// <summary>Returns alertmanager.example.yaml with every webhook pointing to the test's server. The URL path
    /// identifies the receiver.</summary>
    public static string Alertmanager(Uri receiver) =>
        Replace(Read("alertmanager.example.yaml"), ("- url: http://127.0.0.1:5001/", $"- url: {receiver}", 4));

    /// <summary>Returns an Alertmanager configuration with the README's route, and webhooks as receivers.</summary>
    public static string ReadmeAlertmanager(Uri receiver) =>
        $$"""
            {{Regex.Match(AlertFiles.Text("README.md"), "(?m)^route:[^`]+").Value}}
            receivers:
            - { name: tickets, webhook_configs: [{ url: '{{receiver}}tickets' }] }
            - { name: {{Pager}}, webhook_configs: [{ url: '{{receiver}}{{Pager}}' }] }
            """;

    /// <summary>Returns the output of the command `rules`.</summary>
    public static async Task<string> PrintRulesAsync(params string[] flags)
    {
        var result = await ExporterProcess.RunAsync(["rules", .. flags], TestContext.Current.CancellationToken);
        Assert.True(result.Exit == 0, result.Error);
        return result.Output;
    }

    /// <summary>Returns the Alertmanager configuration with group_wait and group_interval divided by 20.</summary>
    public static string ShortenRouteDelays(string alertmanager) =>
        Divide(alertmanager, 20, "group_wait", "group_interval");

    /// <summary>Divides the durations of the given YAML keys. Ranges in PromQL expressions stay unchanged.</summary>
    public static string Divide(string text, int divisor, params IEnumerable<string> keys)
    {
        var durations = new Regex($@"^( *(?:{string.Join('|', keys)}): *)(\S+)$", RegexOptions.Multiline);
        Assert.Matches(durations, text);
        return durations.Replace(text, line =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"{line.Groups[1].Value}{Milliseconds(line.Groups[2].Value) / divisor}ms"
            )
        );
    }

    /// <summary>Fails unless each text occurs as often as expected.</summary>
    public static string Replace(string text, params IEnumerable<(string What, string By, int Times)> replacements)
    {
        foreach (var (what, by, times) in replacements)
        {
            var found = Regex.Count(text, Regex.Escape(what));
            if (found != times)
            {
                throw new InvalidOperationException($"{found} times, not {times}: {what}\n{text}");
            }
            text = text.Replace(what, by, StringComparison.Ordinal);
        }
        return text;
    }

    private static string Read(string name) =>
        File.ReadAllText(Path.Combine(ProgramUnderTest.Repository, "alerts", name));

    private static long Milliseconds(string duration) =>
        Duration().Match(duration) is { Success: true } read
            ? long.Parse(read.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
                * read.Groups[2].Value switch
                {
                    "s" => 1000,
                    "m" => 60_000,
                    "h" => 3_600_000,
                    _ => 86_400_000,
                }
            : throw new FormatException($"not a duration: {duration}");

    [GeneratedRegex(@"^(\d+)([smhd])$")]
    private static partial Regex Duration();
}
