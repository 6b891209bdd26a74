namespace ClustermgrExporter.Tests.Alerts;

public sealed class CitedHeadingTests
{
    [Fact]
    public void EachHeadingThatAnAlertCitesExists()
    {
        var cited = Regex.Matches(AlertFiles.Text(AlertFiles.Rules), """see "([^"]+)" in (\S+\.md)""");

        Assert.NotEmpty(cited);
        Assert.All(cited, match =>
            Assert.Contains(
                $"# {match.Groups[1]}\n",
                AlertFiles.Text($"docs/{match.Groups[2]}"),
                StringComparison.Ordinal
            )
        );
    }
}
