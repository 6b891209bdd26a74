namespace ClustermgrExporter.Scenarios.Dashboards;

/// <summary>If this test fails, edit the files in dashboards/source, and run tests/regenerate.sh.</summary>
public sealed class GeneratedDashboardTests
{
    public static TheoryData<string> Shipped => [.. Dashboard.Names];

    [Theory, MemberData(nameof(Shipped))]
    public async Task DashboardIsGeneratedFromItsSource(string name)
    {
        ExternalTool.Require("jsonnet");
        ExternalTool.Require("jq");
        var (root, ct) = (GoldenFile.GetRepositoryRoot(), TestContext.Current.CancellationToken);

        var (exit, output) = await ExternalTool.RunAsync(
            "bash",
            [$"{root}/dashboards/source/generate.sh", name],
            null,
            ct
        );

        Assert.True(exit == 0, output);
        Assert.Equal(output, await File.ReadAllTextAsync(Dashboard.PathOf(root, name), ct));
    }
}
