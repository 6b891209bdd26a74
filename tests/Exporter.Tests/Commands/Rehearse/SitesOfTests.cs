using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands.Rehearse;

internal static class SitesOfTests
{
    /// <summary>A site that uses the shipped rules and no configuration file.</summary>
    public static RehearsedSite Shipped => Load(null, null);

    public static RehearsedSite Load(string? config, string? rules)
    {
        var values = new FlagValues(new RootCommand().Parse([]), new Dictionary<string, string>());
        var site = RehearsedSite.Load(Given("--config.file", config), Given("--rules.file", rules), values);
        Assert.Empty(values.Errors);
        return site!;
    }

    private static FlagValue? Given(string flag, string? file) =>
        file is null ? null : new FlagValue(file, flag, ByFlag: true);
}
