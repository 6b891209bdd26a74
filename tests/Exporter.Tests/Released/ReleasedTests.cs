using System.CommandLine;
using ClustermgrExporter.Tests.Config;

namespace ClustermgrExporter.Tests.Released;

/// <summary>Backward compatibility: the flags, configuration files, queries and rules of released versions must keep
/// working.</summary>
public sealed class ReleasedTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    private static string Text(string file) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Released", file));

    private static string[] Lines(string file) => Text(file).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    [Fact]
    public void ReleasedSeriesKeepTheirNameTypeAndLabels()
    {
        var today = Catalogue
            .Cluster.Select(entry => entry.Family)
            .Concat(ExporterSeries.All)
            .Select(series => $"{series.Name} {series.TypeName} {string.Join(',', series.Labels)}")
            .ToList();

        Assert.Empty(Lines("series.txt").Except(today));
    }

    [Fact]
    public void ReleasedFlagsStillExist()
    {
        var root = CommandLine.Create(() => throw new InvalidOperationException("nothing is run here"));

        Assert.Empty(Lines("flags.txt").Except(All(root)));

        static IEnumerable<string> All(Command command) =>
            command.Options.Select(option => option.Name).Concat(command.Subcommands.SelectMany(All));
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
        var rules = DirectRules.ReadShippedText();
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
            demanded >= needed && DirectRules.LoadShipped().Version >= demanded,
            $"raise the version in ExporterOutdated and RulesOutdated to {needed}: {string.Join(", ", added)}"
        );
    }

    [Fact]
    public void ReleasedApiFieldsStillExist()
    {
        var today = Properties(File.ReadAllText(Path.Combine(GoldenFile.GetRepositoryRoot(), "docs/openapi.yaml")));

        Assert.Empty(Properties(Text("openapi.yaml")).Except(today));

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
}
