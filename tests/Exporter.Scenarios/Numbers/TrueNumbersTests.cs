using ClustermgrExporter.Scenarios.Explored;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>Plays random faults, and compares each computed number with the truth. EXPLORE selects the seeds, as for
/// <see cref="ExploredTests"/>.</summary>
public sealed class TrueNumbersTests
{
    /// <summary>Enough for the last refresh of clustermgr, and for the last incident to close.</summary>
    private const int Aftermath = 420;

    /// <summary>Seeds with rare combinations of faults.</summary>
    private const string RareSeeds =
        "1798839239,1798839273,1798860784,1798860839,1798875214,1798875265,1798875281,1798883885,"
        + "1798909950,1798917701,1798920267,1798920270,1799532991,1799533084,5008,6034,6039,7304";

    /// <summary>Each fault, and the command that ends it.</summary>
    private static readonly (string Begin, string End)[] Faults =
    [
        ("failures 100", "failures 0"),
        ("failures 37", "failures 0"),
        ("process ACCESS stranded z1", "process ACCESS none z1"),
        ("service PROXY off z1", "service PROXY on z1"),
        ("host 3 off", "host 3 on"),
        ("host z2 off", "host z2 on"),
        ("disk 4 broken", "disk 4 repaired"),
        ("disk 20 broken", "disk 20 repairing"),
        ("disk 8 dropping", "disk 8 dropped"),
        ("io 25 hung", "io 25 none"),
        ("kill 1", "start 1"),
        ("kill 2 3", "start 2 3"),
        ("isolate 2", "heal 2"),
    ];

    [Fact, Trait(Tier.Name, Tier.Explore)]
    public void EachNumberIsTrueWithinOneIntervalOfItsSource()
    {
        var wanted = Environment.GetEnvironmentVariable("EXPLORE");
        var (mistakes, compared) = (new List<string>(), new HashSet<string>());
        var (skipped, all) = (0, 0);

        foreach (var seed in ExploredTests.SelectSeeds(wanted ?? Sweep.Choose("1-3", $"1-40,{RareSeeds}")))
        {
            var (steps, end) = Draw((int)seed);
            using var run = new MeasuredRun(steps, new() { Seed = seed }).PlayUntil(end + Aftermath);
            var judge = new NumberJudge(run);
            if (judge.FindMistakes().DistinctBy(mistake => Regex.Replace(mistake, @"\d", "")).ToList() is [_, ..] found)
            {
                mistakes.Add($"EXPLORE={seed}: {steps}\n  {string.Join("\n  ", found)}");
                ExploredTests.Report(mistakes[^1]);
            }
            compared.UnionWith(judge.Compared);
            (skipped, all) = (skipped + judge.Values.Skipped, all + judge.Values.Skipped + judge.Values.Compared);
        }

        Assert.True(mistakes.Count == 0, string.Join('\n', mistakes));
        Assert.Empty(wanted is null ? TrueSeries.All.Select(series => series.Name).Except(compared) : []);
        // One incident alone can have more skips.
        Assert.InRange(skipped, 0, wanted is null or [.., 'h'] ? NumberJudge.MaxSkippedShare * all : all);
    }

    [Theory]
    // An incident closes while the failures of the next one go on.
    [InlineData(
        "427 io 25 hung; 608 io 25 none; 579 process ACCESS stranded z1; 720 process ACCESS none z1; "
            + "757 service PROXY off z1; 860 service PROXY on z1",
        1000,
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    // A disk breaks while all disks are being listed.
    [InlineData("285 kill 2 3; 334 start 2 3; 357 disk 20 broken; 445 disk 20 repairing", 500)]
    public void EachNumberIsTrueWhenFaultsFollowClosely(string steps, int end)
    {
        using var run = new MeasuredRun(steps, new() { Seed = 1798839339 }).PlayUntil(end);

        Assert.Empty(new NumberJudge(run).FindMistakes());
    }

    /// <summary>Draws four faults, which may overlap. Consecutive seeds begin with different ones.</summary>
    private static (string Steps, int End) Draw(int seed)
    {
        var random = new Random(seed);
        var others = Faults.ToArray();
        random.Shuffle(others);
        var (steps, at, end) = (new List<string>(), 60, 0);
        foreach (var fault in others.Prepend(Faults[seed % Faults.Length]).Distinct().Take(4))
        {
            at += random.Next(20, 240);
            var over = at + random.Next(20, 240);
            steps.AddRange($"{at} {fault.Begin}", $"{over} {fault.End}");
            end = Math.Max(end, over);
        }
        return (string.Join("; ", steps), end);
    }
}
