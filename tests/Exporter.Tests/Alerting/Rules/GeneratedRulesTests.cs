namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>If one of these tests fails, edit the file in alerts/source, and run tests/regenerate.sh.</summary>
public sealed class GeneratedRulesTests
{
    [Fact]
    public async Task EachPageIsACopyOfTheFirst()
    {
        var generated = await GenerateAsync("compact.yaml");

        Assert.Equal(generated, RuleProfile.Compact.ReadRules());
        Assert.All(
            Enum.GetNames<PageKind>(),
            name => Assert.Matches($@"alert: Clustermgr{name}\n[^""]*""{LabelNames.ToSnakeCase(name)}""", generated)
        );
    }

    [Fact]
    public async Task TheClassicFileIsGeneratedFromItsSources() =>
        Assert.Equal(await GenerateAsync("classic.yaml"), RuleProfile.Classic.ReadRules());

    private static async Task<string> GenerateAsync(string source)
    {
        var (exit, output) = await ExternalTool.RunAsync(
            "sh",
            ["-c", "cd \"$0\" && awk -f generate.awk \"$1\"", AlertFiles.InRepository("alerts/source"), source],
            null,
            TestContext.Current.CancellationToken
        );
        Assert.True(exit == 0, output);
        return output;
    }
}
