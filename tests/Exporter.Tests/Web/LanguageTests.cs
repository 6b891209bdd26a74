namespace ClustermgrExporter.Tests.Web;

public sealed partial class LanguageTests
{
    [Fact]
    public async Task LanguageLinkKeepsTheCurrentPageAndTheChoicePersists()
    {
        await using var site = await StatusSite.StartAsync("prod", "test");
        const string ToChinese = "?cluster=prod&lang=zh";

        Assert.Contains(
            $"\"{ToChinese}\"",
            WebUtility.HtmlDecode(await site.TextAsync("/?cluster=prod")),
            StringComparison.Ordinal
        );
        await site.TextAsync($"/{ToChinese}");

        Assert.Contains("<html lang=\"zh\">", await site.TextAsync("/"), StringComparison.Ordinal);
        Assert.Contains("<html lang=\"zh\">", await site.TextAsync("/runbooks"), StringComparison.Ordinal);
        await site.TextAsync("/?lang=en");
        Assert.Contains("<html lang=\"en\">", await site.TextAsync("/"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("hang 2", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("kill 2; kill 3", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("host z1 off", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("disk 5 broken; disk 7 repairing; switch blob_delete false", Traits = [Tier.Name, Tier.Sweeps])]
    public async Task AChinesePageHasNoEnglishSentence(string fault)
    {
        SimulatedCluster? cluster = null;
        await using var site = await StatusSite.StartAsync(clock =>
            cluster = new(new() { SchedulersRun = true }, clock)
        );
        foreach (var command in fault.Split("; ", StringSplitOptions.RemoveEmptyEntries))
        {
            SimulatorCommands.Execute(cluster!, command);
        }
        site.Polled.Run(130);
        site.Polled.Registry.Evaluate();

        var text = Untranslated().Replace(await site.TextAsync("/?lang=zh"), " ");

        Assert.Empty(EnglishWord().Matches(text).Select(word => word.Value));
    }

    /// <summary>Matches the parts of a page that are not translated: markup, commands and original alert
    /// texts.</summary>
    [GeneratedRegex("""<code>.*?</code>|<p lang="en">.*?</p>|<[^>]*>""", RegexOptions.Singleline)]
    private static partial Regex Untranslated();

    [GeneratedRegex(@".{0,30}\b(the|of|is|are|and|in|no|not|for|since|with|to)\b.{0,30}", RegexOptions.IgnoreCase)]
    private static partial Regex EnglishWord();
}
