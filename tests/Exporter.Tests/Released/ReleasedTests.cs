using System.CommandLine;
using ClustermgrExporter.Metrics.Families;

namespace ClustermgrExporter.Tests.Released;

/// <summary>Backward compatibility: the series, alerts, flags and API fields of the recorded releases must keep
/// working.</summary>
public sealed class ReleasedTests
{
    public static string GetPath(string file) => AlertFiles.InRepository($"tests/Exporter.Tests/Released/{file}");

    /// <summary>Reads a state file, and replaces its loopback addresses with those of a cluster in the test's
    /// process.</summary>
    public static string ReadState(string path) =>
        Regex
            .Replace(File.ReadAllText(path), @"127(\.1\.\d+\.\d+):\d+", "10$1:8889")
            .Replace("127.0.0.1:9998", "10.0.0.1:9998", StringComparison.Ordinal)
            .Replace("127.0.0.1:9999", "10.0.0.2:9998", StringComparison.Ordinal)
            .Replace("127.0.0.1:10000", "10.0.0.3:9998", StringComparison.Ordinal);

    private static string Text(string file) => File.ReadAllText(GetPath(file));

    private static string[] Lines(string file) => Text(file).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The releases that tests/record-release.sh has recorded.</summary>
    public static TheoryData<string> Versions =>
        [
            .. Directory
                .GetFiles(GetPath(""), "series.txt", SearchOption.AllDirectories)
                .Select(file => Directory.GetParent(file)!.Name),
        ];

    [Fact]
    public void TheReleaseInTheChangelogWasRecorded() =>
        Assert.Contains(
            Regex.Match(AlertFiles.Text("CHANGELOG.md"), @"(?m)(?<=^## )\d\S+").Value,
            Versions.Select(row => row.Data)
        );

    /// <summary>A series may gain labels.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedSeriesKeepTheirNameTypeAndLabels(string version) =>
        AssertKept(
            Lines($"{version}/series.txt"),
            Catalogue
                .Cluster.Select(entry => entry.Family)
                .Append(PageFamilies.Tickets.Family)
                .Concat(ExporterSeries.All)
                .Select(series => $"{series.Name} {series.TypeName} {string.Join(',', series.Labels)}")
        );

    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedAlertsKeepTheirNameSeverityAndLabels(string version)
    {
        var declared =
            from alert in RuleTexts.ListAlerts(AlertFiles.RulesWithWatchdog)
            select $"{alert.Name[BuiltInRules.Prefix.Length..]} {alert.Severity}";
        var fired =
            from Match firing in Regex.Matches(
                AlertFiles.Text("tests/Exporter.Scenarios/Alerts/timelines.txt"),
                @"(?m)^\S+ to \S+ +(\w+) +(\w+)\{(.*)\}$"
            )
            select $"{firing.Groups[2]} {firing.Groups[1]} {Regex.Replace(firing.Groups[3].Value, "=\"[^\"]*\"", "")}";

        AssertKept(Lines($"{version}/alerts.txt"), declared.Concat(fired));
    }

    /// <summary>Routes and silences match the label ticket.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedTicketsKeepTheirName(string version)
    {
        var today = TicketRules.Shipped.All.Select(rule => rule.ShortName);

        Assert.NotEmpty(Lines($"{version}/tickets.txt"));

        Assert.Empty(Lines($"{version}/tickets.txt").Except(today));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedCommandsKeepTheirFlags(string version)
    {
        var root = CommandLine.Create(() => throw new InvalidOperationException("nothing is run here"));

        Assert.NotEmpty(Lines($"{version}/flags.txt"));
        Assert.Empty(Lines($"{version}/flags.txt").Except(root.Subcommands.SelectMany(All)));

        static IEnumerable<string> All(Command command) =>
            command
                .Options.Select(option => option.Name)
                .Concat(command.Subcommands.SelectMany(All))
                .Select(rest => $"{command.Name} {rest}");
    }

    /// <summary>Only a higher version tells a site that its rules lack what the new series add.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void RulesThatUseNewSeriesRequireAHigherRulesVersion(string version)
    {
        var added = Regex
            .Matches(BuiltInRules.Read(), @"(?<![:\w])clustermgr_\w+(?![:\w])")
            .Select(match => match.Value)
            .Except(Lines($"{version}/series.txt").Select(line => line.Split(' ')[0]))
            .ToList();
        var released = int.Parse(Text($"{version}/rules-version.txt"), CultureInfo.InvariantCulture);
        var needed = released + (added.Count > 0 ? 1 : 0);

        Assert.True(
            BuiltInRules.LoadShipped().Version >= needed,
            $"raise the version in RulesOutdated to {needed}: {string.Join(", ", added)}"
        );
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedApiFieldsStillExist(string version)
    {
        var today = Properties(File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), "docs/openapi.yaml")));

        Assert.Empty(Properties(Text($"{version}/openapi.yaml")).Except(today));

        static List<string> Properties(string text)
        {
            var yaml = new YamlStream();
            yaml.Load(new StringReader(text));
            var root = (YamlMappingNode)yaml.Documents[0].RootNode;
            var schemas = (YamlMappingNode)root["components"]["schemas"];
            return
            [
                .. schemas.Children.SelectMany(schema =>
                    ((YamlMappingNode)schema.Value).Children.TryGetValue("properties", out var properties)
                        ? ((YamlMappingNode)properties).Children.Select(property => $"{schema.Key}.{property.Key}")
                        : []
                ),
            ];
        }
    }

    /// <summary>Each line has a name, a type or a severity, and label names.</summary>
    private static void AssertKept(string[] released, IEnumerable<string> today)
    {
        var known = today.Distinct().Select(Split).ToLookup(words => (words[0], words[1]));

        Assert.NotEmpty(released);
        Assert.All(released.Select(Split), words =>
            Assert.True(known[(words[0], words[1])].Any(kept => !words.Except(kept).Any()), "it is gone")
        );

        static string[] Split(string line) => line.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
    }
}
