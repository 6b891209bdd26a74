namespace ClustermgrExporter.Tests.Repository;

/// <summary>Keeps README.zh-CN.md in sync with README.md.</summary>
public sealed partial class TranslationTests
{
    [Fact]
    public void TheCommandsAndLinksOfBothReadmesAreTheSame()
    {
        var (english, chinese) = (AlertFiles.Text("README.md"), AlertFiles.Text("README.zh-CN.md"));

        Assert.Equal(Commands(english), Commands(chinese));
        Assert.Equal(
            Links(english).Except(["README.zh-CN.md"]),
            Links(chinese).Except(["README.md", "docs/zh/runbooks.md", "docs/zh/operations.md"])
        );
    }

    private static IEnumerable<string> Commands(string text) =>
        Markdown
            .Blocks(text.Split('\n'))
            .SelectMany(block => block.Text.Split('\n'))
            .Select(line => Comment().Replace(line, ""));

    private static IEnumerable<string> Links(string text) => Link().Matches(text).Select(link => link.Groups[1].Value);

    [GeneratedRegex(@"(^|\s+)# .*$")]
    private static partial Regex Comment();

    [GeneratedRegex(@"\]\(([^)]+)\)")]
    private static partial Regex Link();
}
