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
}
