namespace ClustermgrExporter.Tests.Repository;

public sealed class LayeringTests
{
    /// <summary>The directories of src/Server. Each may use only those before it.</summary>
    private static readonly string[] Layers =
    [
        "Logging",
        "Configuration",
        "Storage",
        "Verdicts",
        "History",
        "Polling",
        "Discovery",
        "Documents",
        "Exposition",
        "Classic",
        "Scraping",
        "Telemetry",
        "RuleFiles",
        "RuleEvaluation",
        "AlertSending",
        "SavedState",
        "Alerting",
        "Web",
        "Hosting",
    ];

    [Fact]
    public void TheDirectoriesOfServerDependOneWay()
    {
        var server = AlertFiles.InRepository("src/Server");

        Assert.Equal(
            Layers.Order(),
            Directory.GetDirectories(server).Select(Path.GetFileName).Except(["bin", "obj"]).Order()
        );
        Assert.Empty(
            from layer in Layers.Index()
            from file in Directory.EnumerateFiles($"{server}/{layer.Item}", "*.cs", SearchOption.AllDirectories)
            from use in Regex.Matches(File.ReadAllText(file), @"\bClustermgrExporter\.(\w+)")
            where Array.IndexOf(Layers, use.Groups[1].Value) > layer.Index
            select $"{Path.GetRelativePath(server, file)} uses {use.Value}"
        );
    }
}
