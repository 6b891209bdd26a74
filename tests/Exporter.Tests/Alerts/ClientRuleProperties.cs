using ClustermgrSimulator;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>The rule of docs/alerting.md, checked against what the simulator's clients got. SEEDS=FIRST-LAST plays
/// other seeds.</summary>
public sealed class ClientRuleProperties
{
    private const int Minutes = 12,
        FaultsEnd = 28 * 60,
        Length = FaultsEnd + (20 * 60),
        Tick = 2;

    /// <summary>Each fault with the commands that end it.</summary>
    private static readonly (string Begin, string End)[] Faults =
    [
        ("failures 100", "failures 0"),
        ("failures 50", "failures 0"),
        ("failures 8", "failures 0"),
        ("failures 2", "failures 0"),
        ("process ACCESS stranded", "process ACCESS none"),
        ("process ACCESS stranded z1", "process ACCESS none z1"),
        ("process ACCESS hung z2", "process ACCESS none z2"),
        ("service ACCESS off z0", "service ACCESS on z0"),
        ("service ACCESS off", "service ACCESS on"),
        ("service PROXY off z1", "service PROXY on z1"),
        ("service PROXY off", "service PROXY on"),
        ("host z1 off", "host z1 on"),
        ("host 1 off; host 6 off", "host 1 on; host 6 on"),
        ("io 1 hung; io 16 hung; io 31 hung", "io 1 none; io 16 none; io 31 none"),
        ("io 2 damaged; io 17 damaged; io 32 stuck", "io 2 none; io 17 none; io 32 none"),
        ("kill 2 3", "start 2 3"),
        ("kill 1 2 3", "start 1 2 3"),
        ("hang 3", "resume 3"),
        ("isolate 2", "heal 2"),
        ("readonly 3 on", "readonly 3 off"),
    ];

    private static readonly (string Begin, string End)[] Restarts =
    [
        ("service ACCESS off z1", "service ACCESS on z1"),
        ("service ACCESS off", "service ACCESS on"),
        ("service PROXY off z2", "service PROXY on z2"),
        ("host 12 off", "host 12 on"),
        ("kill 1", "start 1"),
    ];

    public static TheoryData<int> Seeds =>
        (Environment.GetEnvironmentVariable("SEEDS") ?? "1-16").Split('-').Select(int.Parse).ToArray()
            is [var first, var last]
            ? [.. Enumerable.Range(first, last - first + 1)]
            : throw new FormatException("write SEEDS=17-200");

    [Theory]
    [MemberData(nameof(Seeds))]
    public void LastingFailuresOfClientsPageAndLastingSuccessDoesNot(int seed)
    {
        var (steps, settings) = Plan(new(seed));
        var totals = new (long All, long Failed)[(Length / Tick) + 1];

        var pages = CompactRulesTests
            .Play(Length / 60, steps, settings, Count)
            .GetSentPages(Matrix.Compact)
            .FindAll(page => page.Alert is "SomeClientsFail" or "AllClientsFail");

        var checks = 0;
        for (var now = 60 * Minutes; now < Length - 30; now += 30)
        {
            var (all, failed) = Between(now - (60 * Minutes), now);
            var eachMinuteFailed = Enumerable
                .Range(0, Minutes)
                .All(minute => Between(now - (60 * minute) - 60, now - (60 * minute)).Failed > 0);

            // The totals leave out the canary, which needs a new volume and so can fail alone.
            var mayCanaryFail =
                settings.Contains("canary", StringComparison.Ordinal) && now - (60 * Minutes) < FaultsEnd;
            bool? isDue =
                eachMinuteFailed && failed * 5 >= all ? true
                : failed == 0 && all > 0 && !mayCanaryFail ? false
                : null;
            var isOpen = pages.Exists(page => page.From <= now && !(page.To <= now));
            checks += isDue is null ? 0 : 1;
            Assert.True(
                isOpen == (isDue ?? isOpen),
                $"at {now} s, {failed} of {all} have failed\n{steps} | {settings}\n{string.Join('\n', pages)}"
            );
        }

        Assert.NotEqual(0, checks);

        void Count(IncidentRun run) =>
            Enumerable
                .Range(0, totals.Length)
                .ToList()
                .ForEach(tick => run.At($"{tick * Tick}", () => totals[tick] = run.Cluster.SendClientRequests()));

        (long All, long Failed) Between(int from, int to) =>
            (totals[to / Tick].All - totals[from / Tick].All, totals[to / Tick].Failed - totals[from / Tick].Failed);
    }

    /// <summary>One long fault and up to two more, each steady or in waves, and restarts meanwhile.</summary>
    private static (string Steps, string Settings) Plan(Random random)
    {
        var placement = Choose("", "", "twice", "beside");
        List<string> steps = [$"0 traffic {Choose("10", "10", "1", "0.1", "0.03")}"];
        for (var count = random.Next(1, 4); count > 0; count--)
        {
            var from = count == 1 ? random.Next(60, 480) : random.Next(60, FaultsEnd - 120);
            var to = count == 1 ? FaultsEnd : random.Next(from + 60, FaultsEnd);
            var period = Choose(0, 0, 45, 60, 100);
            Repeat(
                Choose(Faults),
                from,
                to,
                period == 0 ? to - from : period,
                period == 0 ? to - from : period / Choose(2, 3)
            );
        }

        if (random.Next(2) == 0 && !steps.Exists(step => step.EndsWith("kill 1 2 3", StringComparison.Ordinal)))
        {
            Repeat(Choose(Restarts), random.Next(60, 600), FaultsEnd, Choose(40, 300), 4);
        }

        // One of two replicas may also lose its storage.
        for (var count = random.Next(4); count > 0; count--)
        {
            var restart = placement == "twice" ? Choose("exporter 2 restart", "exporters resume") : "exporters resume";
            steps.Add($"{random.Next(120, FaultsEnd)} {restart}");
        }

        return (string.Join("; ", steps), $"access {placement} {Choose("", "", "canary")}");

        T Choose<T>(params T[] choices) => choices[random.Next(choices.Length)];

        void Repeat((string Begin, string End) fault, int from, int to, int period, int length)
        {
            var times = Math.Max(1, (to - from) / period);
            steps.AddRange(fault.Begin.Split("; ").Select(command => $"{from}+{period}*{times} {command}"));
            steps.AddRange(fault.End.Split("; ").Select(command => $"{from + length}+{period}*{times} {command}"));
        }
    }
}
