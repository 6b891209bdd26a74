using Clustermgr.Formatting;

namespace ClustermgrExporter.Tests.Alerting.Rules;

/// <summary>If this test fails, edit the file in alerts/source, and run tests/regenerate.sh.</summary>
public sealed class GeneratedRulesTests
{
    [Fact]
    public async Task EachPageIsACopyOfTheFirst()
    {
        var (exit, generated) = await ExternalTool.RunAsync(
            "sh",
            ["-c", "cd \"$0\" && awk -f generate.awk rules.yaml", AlertFiles.InRepository("alerts/source")],
            null,
            TestContext.Current.CancellationToken
        );

        Assert.True(exit == 0, generated);
        Assert.Equal(generated, BuiltInRules.Read());
        Assert.All(Enum.GetNames<PageKind>(), name =>
            Assert.Matches($@"alert: Clustermgr{name}\n[^""]*""{LabelNames.ToSnakeCase(name)}""", generated)
        );
    }
}
