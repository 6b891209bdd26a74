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
        string[] parts = ["shared", "classic-pages", "tickets"];
        var sources = string.Concat(parts.Select(part => AlertFiles.Text($"alerts/source/{part}.yaml")));
        var anchorsAndRules = Regex.Replace(sources, "(?m)^##.*\n", "").Split("\n\n", 2);

        var rules = anchorsAndRules[1];
        foreach (Match anchor in Regex.Matches(anchorsAndRules[0], @"(?m)(?<=^- )&(?<name>\w+).*(\n .*)*"))
        {
            rules = new Regex($@"(?m)\*{anchor.Groups["name"]}$").Replace(rules, _ => anchor.Value, count: 1);
        }

        GoldenFile.AssertMatches(AlertFiles.Rules, rules);
    }
}
