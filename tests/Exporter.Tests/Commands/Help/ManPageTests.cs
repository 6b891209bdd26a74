using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands.Help;

public sealed class ManPageTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private static string Page => ManPage.Generate(Root, "1.2.3");

    private static Command Root => CommandLine.Create(() => throw new InvalidOperationException("nothing is run here"));

    [Fact]
    public void HelpListsEveryCommandWithASummarySentence()
    {
        var help = HelpText.Generate(Root, columns: 1000);

        Assert.All(Root.Tree.SelectMany(verb => verb.Commands), verb =>
            Assert.EndsWith(".", verb.Summary, StringComparison.Ordinal)
        );
        Assert.All(Root.Commands, verb => Assert.Matches($"(?m)^  {verb.Name} .*{Regex.Escape(verb.Summary)}$", help));
    }

    [Fact]
    public async Task ManPageRendersWithoutGroffWarnings()
    {
        var (exit, output) = await ExternalTool.RunAsync("groff", ["-man", "-ww", "-z", "-Tutf8", "-"], Page, Ct);

        Assert.Equal((0, ""), (exit, output));
    }

    [Fact]
    public async Task ManPageListsEveryCommandFlagAndExitCode()
    {
        var (exit, output) = await ExternalTool.RunAsync(
            "groff",
            ["-man", "-Tascii", "-P-cbou", "-rLL=100n", "-"],
            Page,
            Ct
        );
        var read = string.Join(' ', output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal(0, exit);
        Assert.Contains("clustermgr-exporter 1.2.3", read, StringComparison.Ordinal);
        Assert.All(Root.Tree.Where(verb => !verb.Commands.Any()), verb =>
            Assert.Contains($"   {verb.Path}", output, StringComparison.Ordinal)
        );
        Assert.All(Root.Tree.SelectMany(verb => verb.Flags), flag =>
        {
            Assert.Contains($"{flag.Name}", read, StringComparison.Ordinal);
            Assert.Contains(
                string.Join(' ', flag.Text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
                read,
                StringComparison.Ordinal
            );
        });
        Assert.Contains("EXIT STATUS 0 Success", read, StringComparison.Ordinal);
        Assert.Contains("3 A write was sent, but no effect was seen.", read, StringComparison.Ordinal);
        Assert.DoesNotContain("--clustermgr.auth.secret ", read, StringComparison.Ordinal);
    }
}
