namespace ClustermgrExporter.EndToEnd;

public sealed class ReadmeTests
{
    [Fact]
    public void FirstShellBlockOfTheReadmeHasTheDemoAndTestCommands()
    {
        var file = Path.Combine(ProgramUnderTest.Repository, "README.md");
        Assert.SkipUnless(File.Exists(file), "there is no README.md yet");

        var lines = File.ReadAllLines(file);
        var block = lines
            .SkipWhile(line => line != "```sh")
            .Skip(1)
            .TakeWhile(line => !line.StartsWith("```", StringComparison.Ordinal))
            .Select(line => line.Split('#')[0].Trim())
            .Where(line => line.Length > 0)
            .ToList();

        Assert.Contains("dotnet run -c Release --project src/Exporter -- demo --rules.profile=compact", block);
        Assert.Contains("tests/run-all.sh", block);
        Assert.True(
            (
                File.GetUnixFileMode(Path.Combine(ProgramUnderTest.Repository, "tests/run-all.sh"))
                & UnixFileMode.UserExecute
            ) != 0,
            "tests/run-all.sh cannot be executed"
        );
    }
}
