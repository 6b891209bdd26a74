namespace ClustermgrExporter.Tests.Web;

public sealed class AdviceLinkTests
{
    [Fact]
    public async Task TheAdviceForADeadIdcLinksASectionOfTheManual()
    {
        SimulatedCluster? cluster = null;
        await using var site = await StatusSite.StartAsync(clock => cluster = new(new(), clock));
        SimulatorCommands.Execute(cluster!, "host z1 off");
        site.Polled.Run(130);
        site.Polled.Registry.Evaluate();

        var link = Regex.Match(await site.TextAsync("/"), """<a href="([^"#]+)#([^"]+)">If z1 cannot return""");

        var manual = await site.TextAsync($"/{link.Groups[1]}");
        Assert.Contains($"id=\"{link.Groups[2]}\">Changing the code mode", manual, StringComparison.Ordinal);
    }
}
