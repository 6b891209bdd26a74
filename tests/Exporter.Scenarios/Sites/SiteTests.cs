using ClustermgrExporter.Scenarios.Sites.Harness;

namespace ClustermgrExporter.Scenarios.Sites;

/// <summary>Plays each fault of sites.txt at each site.</summary>
public sealed class SiteTests
{
    private const string Golden = "tests/Exporter.Scenarios/Golden/sites.txt";

    private const string Heading = """
        # What happens when each fault of Sites/sites.txt is played at each site. A changed line needs a reason.
        #   site/fault | exit codes | exit codes | clustermgr_cluster_can_write | pages | tickets | causes
        # The first of two values is from a moment in the fault, and the second from the end.
        # Times count from the beginning of the fault. An alert without an end still fires at the end.
        """;

    /// <summary>The pairs of the tier ci. A rule about a fault also needs that fault at the plain site.</summary>
    private const string Sample =
        "^(access-status-502|replaced-disk)/nothing|^(plain|full-and-read-only|firewall)/three-dead-hosts";

    private static readonly SitePair[] Selected = Array.FindAll(SiteTable.Pairs, pair =>
        Regex.IsMatch(pair.Name, Environment.GetEnvironmentVariable("INCIDENT") ?? Sweep.Choose(Sample, all: ""))
    );

    public static TheoryData<string> Sites => [.. Selected.Select(pair => pair.Site.Name).Distinct()];

    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(Sites))]
    public async Task EachFaultHasItsRecordedOutcome(string site)
    {
        var played = await PlayAsync(site);
        var lines = ReadGolden();
        foreach (var pair in played)
        {
            lines[pair.Name] = $"{SiteOutcome.Get(pair)}";
        }

        GoldenFile.AssertMatches(Golden, FormatGolden(lines));
    }

    [Theory(SkipTestWithoutData = true)]
    [MemberData(nameof(Sites))]
    public async Task EachBrokenRuleHasAnExceptionAndEachExceptionIsNeeded(string site)
    {
        var played = await PlayAsync(site);

        var unexcused =
            from pair in played
            from rule in SiteRules.FindBroken(pair)
            where !SiteTable.Exemptions.Any(exemption => exemption.Rule == rule && exemption.Covers(pair))
            select $"{pair.Name} breaks the rule {rule}: {SiteOutcome.Get(pair)}";
        var needless =
            from exemption in SiteTable.Exemptions
            let covered = Array.FindAll(SiteTable.Pairs, exemption.Covers)
            where played.Contains(covered[^1]) && covered.All(Selected.Contains)
            where !covered.SelectMany(SiteRules.FindBroken).Contains(exemption.Rule)
            select $"{exemption.Pairs} keeps the rule {exemption.Rule}: delete its exception";

        var mistakes = string.Join('\n', unexcused.Concat(needless));
        Assert.True(mistakes.Length == 0, mistakes);
    }

    [Fact]
    public void TheGoldenFileHasOneLineForEachPair() =>
        Assert.True(
            GoldenFile.IsUpdated || SiteTable.Pairs.Select(pair => pair.Name).ToHashSet().SetEquals(ReadGolden().Keys),
            "run tests/regenerate.sh SiteTests"
        );

    /// <summary>Each pair gets a thread, because blocked tests can occupy the whole thread pool.</summary>
    private static async Task<SitePair[]> PlayAsync(string site)
    {
        var pairs = Array.FindAll(Selected, pair => pair.Site.Name == site);
        await Task.WhenAll(
            pairs.Select(pair =>
                Task.Factory.StartNew(
                    () => SiteOutcome.Get(pair),
                    TestContext.Current.CancellationToken,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                )
            )
        );
        return pairs;
    }

    private static Dictionary<string, string> ReadGolden() =>
        File.ReadLines(AlertFiles.InRepository(Golden))
            .Where(line => line is not ("" or ['#', ..]))
            .Select(line => line.Split('|', 2, StringSplitOptions.TrimEntries))
            .ToDictionary(columns => columns[0], columns => columns[1]);

    /// <summary>Groups the lines by fault, so that each site can be compared with the plain one.</summary>
    private static string FormatGolden(Dictionary<string, string> lines)
    {
        var faults =
            from pair in SiteTable.Pairs
            where lines.ContainsKey(pair.Name)
            group $"{pair.Name, -42} | {lines[pair.Name]}\n" by pair.Fault into fault
            select string.Concat(fault);
        return $"{Heading}\n\n{string.Join('\n', faults)}";
    }
}
