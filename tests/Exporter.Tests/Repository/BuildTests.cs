namespace ClustermgrExporter.Tests.Repository;

public sealed class BuildTests
{
    [Fact]
    public void NoLockFilePinsAPackageWhoseVersionFollowsTheSdk()
    {
        var files = Directory
            .GetDirectories(AlertFiles.InRepository("src"))
            .SelectMany(project => Directory.GetFiles(project, "packages*.lock.json"))
            .ToList();

        Assert.NotEmpty(files);
        Assert.All(files, file => Assert.DoesNotMatch("ILLink|ILCompiler", File.ReadAllText(file)));
    }

    [Theory]
    [InlineData("CI=", 77)]
    [InlineData("CI=true", 1)]
    public async Task AProgramThatCannotBeInstalledFailsTheTestsOnlyInCi(string variable, int exit)
    {
        const string Script = """. "$0"; can_install() { false; }; install_or_skip no-such-program=its-package""";

        var result = await ExternalTool.RunAsync(
            "env",
            [variable, "bash", "-c", Script, AlertFiles.InRepository("tests/checks.sh")],
            null,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(exit, result.Exit);
        Assert.Contains("its-package", result.Output, StringComparison.Ordinal);
    }
}
