using Clustermgr.Analysis.Paging;
using Clustermgr.Sources.Access;
using static Clustermgr.Tests.Analysis.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Plays random traffic against the verdict on requests, and a sample through the whole analysis.</summary>
public sealed class TrafficPagingTests(ITestOutputHelper output)
{
    [Fact]
    public void TheVerdictIsRightOnNearlyEveryTrace() => AssertNearlyAllRight(1000, Judge);

    [Fact]
    public void NearlyEveryTracePagesOnceAndInTimeOrNotAtAll() => AssertNearlyAllRight(Sweep.Choose(30, 1000), Play);

    private void AssertNearlyAllRight(int count, Func<TrafficTrace, List<(int Opened, int Resolved)>> play)
    {
        var played = Enumerable
            .Range(0, count)
            .Select(TrafficTrace.Create)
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

        Assert.InRange(mistakes.Count, 0, count / 100);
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
        Assert.Empty(Sweep.Choose(Judge, Play)(new(1, TrafficKind.Nothing, rate, 0.02, 0) { End = 86_400 }));

    [Fact]
    public void AnOutagePagesAtOneRequestAMinute()
    {
        var traces = Enumerable
            .Range(0, 21)
            .Select(seed => new TrafficTrace(seed, TrafficKind.Outage, 1 / 60.0, 0, 3600) { End = 3600 });

        Assert.InRange(
            GetMedian(traces.ToList().ConvertAll(trace => Assert.Single(Sweep.Choose(Judge, Play)(trace)).Opened)),
            10 * 60,
            17 * 60
        );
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
            if (verdict.IsSustained && !before.IsSustained)
            {
                periods.Add((at, trace.End));
            }
            if (before.IsSustained && !verdict.IsSustained)
            {
                periods[^1] = (periods[^1].Opened, at);
            }
        }
        return periods;
    }

    private static List<(int Opened, int Resolved)> Play(TrafficTrace trace)
    {
        var access = new AccessRecord(new("http://access:9500"), IsCanary: false) { Listing = new([1], []) };
        var tracker = new ClusterTracker(ClusterMemory.None);
        var analysis = new ClusterAnalysis(Healthy());
        Dictionary<PageKey, int> open = [];
        List<(int, int)> resolved = [];
        foreach (var (at, total) in trace.Read())
        {
            var now = Start.AddSeconds(at - TrafficTrace.Begin);
            access = access.Add(new(total, default, 0, 1) { HasSuccesses = true }, now, now);
            analysis = tracker.Advance(analysis, analysis.Snapshot with { At = now, Access = new([access]) });
            var keys = analysis.Paging.Open.Select(page => page.Key).ToList();
            resolved.AddRange(open.Keys.Except(keys).Select(key => (open[key], at)));
            open = keys.ToDictionary(key => key, key => open.GetValueOrDefault(key, at));
        }
        return [.. resolved, .. open.Values.Select(opened => (opened, trace.End))];
    }
}
