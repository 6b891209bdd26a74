namespace ClustermgrExporter.EndToEnd;

/// <summary>Builds the example in docs/architecture.md that embeds the exporter in another program.</summary>
public sealed class EmbeddingDocumentTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DocumentedEmbeddingExampleCompiles()
    {
        var document = await File.ReadAllTextAsync(
            Path.Combine(ProgramUnderTest.Repository, "docs/architecture.md"),
            Ct
        );
        var reference = Find("xml")
            .Replace("../clustermgr-exporter", ProgramUnderTest.Repository, StringComparison.Ordinal);
        using var folder = new TempFolder();
        folder.Write("Program.cs", Find("csharp"));
        var project = folder.Write(
            "mine.csproj",
            $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <BuildProjectReferences>false</BuildProjectReferences>
              </PropertyGroup>
              <ItemGroup>{reference}</ItemGroup>
            </Project>
            """
        );

        await using var build = ChildProcess.Start("dotnet", ["build", project, "-c", "Release", "-nodeReuse:false"]);

        Assert.Equal((0, ""), (await build.EndAsync(TimeSpan.FromMinutes(5), Ct), build.Error));

        string Find(string language) =>
            Regex.Match(document, $"```{language}\n(.*?)```", RegexOptions.Singleline).Groups[1].Value;
    }
}
