namespace ClustermgrExporter.Tests.Alerts;

public sealed class GeneratedRulesTests
{
    private const string File = "alerts/clustermgr-compact.rules.yaml";

    /// <summary>To change the rule of all pages, edit the first, and run this test with UPDATE_GOLDEN=1.</summary>
    [Fact]
    public void EachPageIsACopyOfTheFirst()
    {
        var text = AlertFiles.Text(File);
        var pages = Regex.Match(text, @"(?s)(?<rule>  - alert: .*?annotations: )&page.*?\n\n(?<copies>.*\*page\n\n)");
        var copies =
            from name in Enum.GetNames<PageKind>().Except([nameof(PageKind.QuorumDown)]).Append("TestPage")
            select pages
                .Groups["rule"]
                .Value.Replace("QuorumDown", name)
                .Replace("quorum_down", LabelNames.ToSnakeCase(name))
                .Replace("[15m]", name == "TestPage" ? "[2m]" : "[15m]") + "*page\n\n";

        GoldenFile.AssertMatches(File, text.Replace(pages.Groups["copies"].Value, string.Concat(copies)));
    }

    /// <summary>Comments that begin with ## are for the readers of the sources only.</summary>
    [Fact]
    public void TheClassicFileIsGeneratedFromItsSources()
    {
        var sources =
            AlertFiles.Text("alerts/source/classic-pages.yaml") + AlertFiles.Text("alerts/source/tickets.yaml");

        GoldenFile.AssertMatches(AlertFiles.Rules, Regex.Replace(sources, "(?m)^##.*\n", ""));
    }
}
