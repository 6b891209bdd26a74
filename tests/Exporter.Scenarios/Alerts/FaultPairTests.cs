using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>A fault that pages alone also notifies while the page of another one is open or silenced. PAIRS=all plays
/// every pair, and PAIRS=NUMBER another seed.</summary>
public sealed class FaultPairTests
{
    private static readonly int Sample = Sweep.Choose(0, 6);

    private static readonly Dictionary<string, PairedFault> Faults = PairedFault.Paging;

    private static readonly ConcurrentDictionary<string, Lazy<InputSeries>> Alone = new();

    public static TheoryData<string, string, int> Pairs
    {
        get
        {
            var setting = Environment.GetEnvironmentVariable("PAIRS");
            var random = new Random(int.TryParse(setting, out var seed) ? seed : 1);
            var all =
                from first in Faults.Keys
                from second in Faults.Keys
                where string.CompareOrdinal(first, second) < 0
                select (first, second);
            return
            [
                .. from pair in all.OrderBy(_ => random.Next())
                    .Take(setting == "all" ? int.MaxValue : Sample)
                    .Union([
                        ("idc", "quorum"),
                        ("dead member", "quorum"),
                        ("failed disk", "repair off"),
                        ("hung disk", "other hung disk"),
                    ])
                    .SampleEvery(setting is null ? 6 : 1)
                from order in new[] { pair, (pair.Item2, pair.Item1) }
                where !Hides(order.Item1, order.Item2)
                select (order.Item1, order.Item2, random.Next(1000)),
            ];
        }
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public void ASecondFaultNotifiesWhileAnotherPageIsOpenOrSilenced(string first, string second, int seed)
    {
        var random = new Random(seed);
        var begins = 4 + Faults[first].Minutes;
        var (restart, hasStorage) = ($"{(60 * begins) - random.Next(100)}", random.Next(2) == 0);
        var later = At(begins, second);
        var both = Play(
            begins + Faults[second].Minutes + 3,
            $"{At(2, first)}; {(first == "dead member" ? later.Replace("kill 1 2", "kill 1") : later)}",
            // Without a quorum, a new process cannot list the hosts that it would have to probe.
            run => run.At(first == "quorum" ? "30" : restart, () => run.Watchers[0].Restart(hasStorage))
        );
        var alone = Alone
            .GetOrAdd(second, _ => new(() => Play(2 + Faults[second].Minutes, At(2, second), _ => { })))
            .Value;

        // A silence of the open alerts matches none with other labels.
        var notified = Notify(both).ToLookup(page => page.From >= 60 * begins);
        var silenced = notified[false].Select(page => page.Identity).ToHashSet();
        var heard = notified[true].Where(page => !silenced.Contains(page.Identity)).Select(page => page.Identity);
        var expected = Notify(alone).Select(page => page.Identity).ToList();

        Assert.NotEmpty(expected);
        Assert.NotEmpty(silenced);
        Assert.True(
            !expected.Except(heard).Any(),
            $"missing: {string.Join(' ', expected.Except(heard))}\n{both.Evaluate(Matrix.Rules)}"
        );
        Assert.All(notified[false], page => Assert.False(page.To < 60 * begins, $"{page.Identity} has resolved"));

        static IEnumerable<SentPage> Notify(InputSeries input) =>
            AlertmanagerModel
                .Stock.Notify(input.GetSentPages(Matrix.Rules), (15 * input.Scrapes) + 300)
                .SelectMany(sent => sent.Firing)
                .Distinct();
    }

    /// <summary>Whether the first fault causes the second one, or makes it impossible to cause or to see.</summary>
    private static bool Hides(string first, string second) =>
        (first, second) switch
        {
            // The same member.
            _ when first.EndsWith("member", StringComparison.Ordinal)
                    && second.EndsWith("member", StringComparison.Ordinal) => true,
            // Without a quorum, every member is part of that page, and no switch or repair can change.
            ("quorum", "hung member" or "dead member" or "partitioned member" or "repair off" or "scheduler") => true,
            ("other idc", "other proxy") => true,
            _ => false,
        };

    private static string At(int minute, string fault) => PairedFault.At(60 * minute, Faults[fault].Begin);

    private static InputSeries Play(int minutes, string steps, Action<IncidentRun> more)
    {
        var incident = IncidentTable.Create(["pair", $"{minutes}:00", "", steps, "canary jobs=120"]);
        return IncidentRun.Play(incident with { Script = incident.Script + more });
    }
}
