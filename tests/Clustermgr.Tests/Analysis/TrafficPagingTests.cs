using Clustermgr.Configuration;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Plays random traffic against the verdict on requests, and a sample through the whole analysis.</summary>
public sealed class TrafficPagingTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void TheVerdictIsRightOnNearlyEveryTrace(bool isUneven) =>
        AssertNearlyAllRight(isUneven, Sweep.Choose(200, 600), Judge);

    /// <summary>Half of the traces are reads, and half go through three to eight services.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void NearlyEveryTracePagesOnceAndInTimeOrNotAtAll(bool isUneven) =>
        AssertNearlyAllRight(isUneven, Sweep.Choose(12, 1000), trace =>
        {
            var random = new Random(trace.Seed);
            var services = random.Next(2) == 0 ? 1 : random.Next(3, 9);
            return Play(
                [.. Enumerable.Repeat(trace with { Rate = trace.Rate / services }, services)],
                random.Next(2) == 0
            );
        });

    [Theory]
    [InlineData(true, 1, 3)]
    [InlineData(true, 1, 400)]
    [InlineData(false, 0.5, 3)]
    [InlineData(false, 0.5, 400)]
    public void OneFailingServicePagesOnceWhateverItsShare(bool areReads, double share, double rateOfOthers)
    {
        var faulty = new TrafficTrace(1, TrafficKind.Partial, 3, 0.01, 400, share);
        var healthy = faulty with { Kind = TrafficKind.Nothing, Rate = rateOfOthers };

        Assert.Null(faulty.FindMistake(Play([faulty, healthy, healthy], areReads)));
    }

    [Theory]
    [InlineData(300, 40, 300)]
    [InlineData(60, 300, 300)]
    public void FailingBatchesPageWithTheFirstOneAfterTheDelay(int period, int delay, int expected)
    {
        var trace = new TrafficTrace(1, TrafficKind.BatchesFail, 40, 0, 1000) { Batches = (period, 1) };
        var paging = PagingSettings.Default with
        {
            Delays = PagingSettings.Default.Delays.SetItem(PageTrigger.RequestsFail, TimeSpan.FromSeconds(delay)),
        };
        var firstFailure = trace.Read().First(reading => reading.Total.Failed > 0).At;

        Assert.Equal(expected, Assert.Single(Play([trace], areReads: false, paging)).Opened - firstFailure);
    }

    [Theory]
    [InlineData(60)]
    [InlineData(240)]
    public void BatchesThatFailInPartAndThenCompletelyPageAgain(int period)
    {
        var trace = new TrafficTrace(1, TrafficKind.BatchesGrow, 40, 0, 1800) { Batches = (period, 1), End = 1800 };

        var pages = Play([trace], areReads: false);

        Assert.Equal(2, pages.Count);
        Assert.InRange(pages.Max().Opened - (trace.Length / 2), 60, 3 * period + TrafficTrace.Step);
    }

    private void AssertNearlyAllRight(
        bool isUneven,
        int count,
        Func<TrafficTrace, List<(int Opened, int Resolved)>> play
    )
    {
        var played = Enumerable
            .Range(0, count)
            .Select(seed => isUneven ? TrafficTrace.CreateUneven(seed) : TrafficTrace.Create(seed))
            .Select(trace => (Trace: trace, Pages: play(trace)))
            .ToList();

        var mistakes = (
            from run in played
            let mistake = run.Trace.FindMistake(run.Pages)
            where mistake is not null
            select $"{mistake}: {run.Trace} {string.Join(' ', run.Pages)}"
        ).ToList();
        var paged = played.FindAll(run => run.Trace.IsFault && run.Pages.Count > 0);
        var opens = GetMedian(paged.ConvertAll(run => run.Pages.Min().Opened));
        var ends = GetMedian(paged.ConvertAll(run => run.Pages.Max(page => page.Resolved) - run.Trace.Length));
        output.WriteLine($"{mistakes.Count} wrong; median {opens} s to the page, {ends} s to its end");
        mistakes.ForEach(output.WriteLine);

        Assert.InRange(mistakes.Count, 0, count * (isUneven ? 5 : 1) / 100);
        Assert.DoesNotContain(mistakes, mistake => mistake.StartsWith("missed", StringComparison.Ordinal));
        Assert.InRange(opens, 40, 80);
    }

    [Theory]
    [InlineData(0.02)]
    [InlineData(0.1)]
    [InlineData(0.5)]
    [InlineData(2)]
    [InlineData(20)]
    [InlineData(200)]
    public void ADayOfTwoPercentBackgroundErrorsPagesNobody(double rate) =>
        Assert.Empty(Sweep.Choose(Judge, PlayWrites)(new(1, TrafficKind.Nothing, rate, 0.02, 0) { End = 86_400 }));

    [Fact]
    public void AnOutagePagesAtOneRequestAMinute()
    {
        var traces = Enumerable
            .Range(0, 21)
            .Select(seed => new TrafficTrace(seed, TrafficKind.Outage, 1 / 60.0, 0, 3600) { End = 3600 });

        var opened = traces.Select(trace => Assert.Single(Sweep.Choose(Judge, PlayWrites)(trace)).Opened).ToList();
        Assert.InRange(GetMedian(opened), 10 * 60, 20 * 60);
        Assert.InRange(opened.Max(), 0, 30 * 60);
    }

    private static int GetMedian(List<int> values) => values.Order().ElementAt(values.Count / 2);

    /// <summary>Returns the periods in which the verdict says that failures last.</summary>
    private static List<(int Opened, int Resolved)> Judge(TrafficTrace trace)
    {
        var access = new AccessRecord(new("http://access:9500"), IsCanary: false);
        var (verdict, snapshot) = (RequestVerdict.None, Healthy());
        List<(int Opened, int Resolved)> periods = [];
        foreach (var (at, total) in trace.Read())
        {
            var (now, before) = (Start.AddSeconds(at - TrafficTrace.Begin), verdict);
            access = access.Add(new(total, default, 0, 1) { HasSuccesses = true }, now, now);
            verdict = verdict.Advance(access.Window, traffic => traffic.Writes, snapshot with { At = now });
            if (verdict.Alarm.IsRaised && !before.Alarm.IsRaised)
            {
                periods.Add((at, trace.End));
            }
            if (before.Alarm.IsRaised && !verdict.Alarm.IsRaised)
            {
                periods[^1] = (periods[^1].Opened, at);
            }
        }
        return periods;
    }

    private static List<(int Opened, int Resolved)> PlayWrites(TrafficTrace trace) => Play([trace], areReads: false);

    /// <param name="traces">The requests of each access service.</param>
    private static List<(int Opened, int Resolved)> Play(
        TrafficTrace[] traces,
        bool areReads,
        PagingSettings? paging = null
    )
    {
        var readings = traces.Select((trace, service) => trace.Read(service).ToList()).ToList();
        var services = traces
            .Select(
                (_, service) =>
                    new AccessRecord(new($"http://access{service}:9500"), IsCanary: false) { Listing = new([1], []) }
            )
            .ToArray();
        var (tracker, healthy) = (new ClusterTracker(ClusterMemory.None), Healthy());
        var analysis = new ClusterAnalysis(
            healthy with
            {
                Settings = healthy.Settings with { Paging = paging ?? PagingSettings.Default },
            }
        );
        Dictionary<PageKey, int> open = [];
        List<(int, int)> resolved = [];
        foreach (var (step, (at, _)) in readings[0].Index())
        {
            var now = Start.AddSeconds(at - TrafficTrace.Begin);
            for (var service = 0; service < services.Length; service++)
            {
                var total = readings[service][step].Total;
                var counters = new AccessCounters(areReads ? default : total, areReads ? total : default, 0, 1)
                {
                    HasSuccesses = true,
                };
                services[service] = services[service].Add(counters, now, now);
            }
            analysis = tracker.Advance(analysis, analysis.Snapshot with { At = now, Access = new([.. services]) });
            var keys = analysis.Paging.Open.Select(page => page.Key).ToList();
            resolved.AddRange(open.Keys.Except(keys).Select(key => (open[key], at)));
            open = keys.ToDictionary(key => key, key => open.GetValueOrDefault(key, at));
        }
        return [.. resolved, .. open.Values.Select(opened => (opened, traces[0].End))];
    }
}
