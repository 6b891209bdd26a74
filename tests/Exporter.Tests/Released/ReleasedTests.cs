using System.CommandLine;
using ClustermgrExporter.Metrics.Families;

namespace ClustermgrExporter.Tests.Released;

/// <summary>Backward compatibility: the flags, configuration files, queries and rules of released versions must keep
/// working.</summary>
public sealed class ReleasedTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    public static string GetPath(string file) => AlertFiles.InRepository($"tests/Exporter.Tests/Released/{file}");

    private static string Text(string file) => File.ReadAllText(GetPath(file));

    private static string[] Lines(string file) => Text(file).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The releases that tests/record-release.sh has recorded.</summary>
    public static TheoryData<string> Versions =>
        [.. Directory.GetDirectories(GetPath("")).Select(directory => Path.GetFileName(directory))];

    [Fact]
    public void TheReleaseInTheChangelogWasRecorded() =>
        Assert.Contains(
            Regex.Match(AlertFiles.Text("CHANGELOG.md"), @"(?m)(?<=^## )\d\S+").Value,
            Versions.Select(row => row.Data)
        );

    /// <summary>A series may gain labels. One of the type info is a gauge, which keeps its name everywhere.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void ReleasedSeriesKeepTheirNameTypeAndLabels(string version) =>
        AssertKept(
            [
                .. Lines($"{version}/series.txt")
                    .Select(line => line.Replace(" info ", " gauge ", StringComparison.Ordinal)),
            ],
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
            from rule in Matrix.Rules.All.Concat(Matrix.Rules.All)
            where rule.IsAlert
            select $"{rule.ShortName} {rule.Severity}";
        var fired =
            from Match firing in Regex.Matches(
                AlertFiles.Text("tests/Exporter.Scenarios/Alerts/timelines.txt"),
                @"(?m)^\S+ to \S+ +(\w+) +(\w+)\{(.*)\}$"
            )
            select $"{firing.Groups[2]} {firing.Groups[1]} {Regex.Replace(firing.Groups[3].Value, "=\"[^\"]*\"", "")}";

        // AllClientsFail has no labels of a disk: with them, a silence of that disk would hide an outage.
        string[] allowed = ["Watchdog none", "AllClientsFail critical cluster,disk_id,host,page,subject"];
        AssertKept(Lines($"{version}/alerts.txt"), declared.Concat(fired).Concat(allowed));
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

    [Theory]
    [InlineData("exporter-1d8deec.yaml")]
    [InlineData("exporter-46549ae.yaml")]
    public void ReleasedExampleConfigurationsAreStillValid(string file)
    {
        var result = folder.Parse(Text(file));

        Assert.Empty(result.Errors);
        Assert.Empty(result.Warnings);
        Assert.NotEmpty(result.Config!.Clusters);
    }

    [Theory]
    [InlineData("rules-1d8deec.yaml", "both-followers-killed")]
    [InlineData("rules-46549ae.yaml", "both-followers-killed")]
    [InlineData("rules-1d8deec.yaml", "the-exporters-are-gone")]
    [InlineData("rules-46549ae.yaml", "the-exporters-are-gone")]
    public void ReleasedRulesStillRaiseTheirAlerts(string file, string incident)
    {
        var timeline = IncidentRun.Play(Incidents.Named(incident)).Evaluate(AlertRules.Parse(Text(file), file));

        Assert.Equal("", timeline.Errors);
        Assert.Contains(Incidents.Named(incident).Raises[0], timeline.Alerts);
    }

    /// <summary>rules-inputs.txt holds the rules version of the last release, followed by the series and conditions
    /// that its rules read.</summary>
    [Fact]
    public void RulesThatUseNewSeriesRequireAHigherRulesVersion()
    {
        var rules = RuleProfile.Classic.ReadRules();
        var released = Lines("rules-inputs.txt");
        var added = Regex
            .Matches(rules, @"(?<![:\w])clustermgr_\w+(?![:\w])|(?<=condition=~?\\?"")[a-z_|]+")
            .SelectMany(match => match.Value.Split('|'))
            .Except(released)
            .ToList();
        var needed = int.Parse(released[0], CultureInfo.InvariantCulture) + (added.Count > 0 ? 1 : 0);

        var demanded = Regex
            .Matches(rules, @"rules_version\[1m\]\) >= (\d+)")
            .Min(match => int.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture));

        Assert.True(
            demanded >= needed && BuiltInRules.LoadShipped().Version >= demanded,
            $"raise the version in ExporterOutdated and RulesOutdated to {needed}: {string.Join(", ", added)}"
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
        Assert.All(
            released.Select(Split),
            words => Assert.True(known[(words[0], words[1])].Any(kept => !words.Except(kept).Any()), "it is gone")
        );

        static string[] Split(string line) => line.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
    }
}
