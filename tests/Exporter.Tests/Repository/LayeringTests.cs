namespace ClustermgrExporter.Tests.Repository;

public sealed class LayeringTests
{
    /// <summary>The directories of src/Server. Each may use only those before it. A subdirectory that is not listed
    /// belongs to its parent.</summary>
    private static readonly string[] Layers =
    [
        "Formatting",
        "Logging",
        "Configuration",
        "Storage",
        "Status.Verdicts",
        "Status.Documents",
        "Status.Reports",
        "History",
        "Polling",
        "Discovery",
        "Metrics",
        "Metrics.Families",
        "Metrics.Telemetry",
        "Metrics.Exposition",
        "Alerting.Rules",
        "Alerting.Evaluation",
        "Alerting.Sending",
        "Alerting.State",
        "Alerting",
        "Web",
        "Hosting",
    ];

    [Fact]
    public void TheDirectoriesOfServerDependOneWay()
    {
        var server = AlertFiles.InRepository("src/Server");
        var files = (
            from path in Directory.EnumerateFiles(server, "*.cs", SearchOption.AllDirectories)
            let file = Path.GetRelativePath(server, path)
            where file.Split('/')[0] is not ("bin" or "obj")
            select (Name: file, Layer: FindLayer(file.Replace('/', '.')), Text: File.ReadAllText(path))
        ).ToList();

        Assert.Empty(files.Where(file => file.Layer < 0).Select(file => $"{file.Name} is in no layer"));
        Assert.Empty(
            from file in files
            from use in Regex.Matches(file.Text, @"\bClustermgrExporter\.([\w.]+)")
            where FindLayer($"{use.Groups[1].Value}.") > file.Layer
            select $"{file.Name} uses {use.Value}"
        );
    }

    private static int FindLayer(string name) =>
        Array.IndexOf(
            Layers,
            Layers.Where(layer => name.StartsWith($"{layer}.", StringComparison.Ordinal)).MaxBy(layer => layer.Length)
        );
}
