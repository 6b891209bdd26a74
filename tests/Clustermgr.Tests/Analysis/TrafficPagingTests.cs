using Clustermgr.Analysis.Paging;
using Clustermgr.Sources.Access;
using static Clustermgr.Tests.Analysis.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Plays random traffic through the whole analysis. docs/alerting.md quotes these results.</summary>
public sealed class TrafficPagingTests(ITestOutputHelper output)
{
    [Fact]
    public void NearlyEveryTracePagesOnceAndInTimeOrNotAtAll()
    {
        var played = Enumerable
            .Range(0, 1000)
            .Select(TrafficTrace.Create)
            .Select(trace => (Trace: trace, Pages: Play(trace)))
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

        Assert.InRange(mistakes.Count, 0, 10);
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
        Assert.Empty(Play(new(1, TrafficKind.Nothing, rate, 0.02, 0) { End = 86_400 }));

    [Fact]
    public void AnOutagePagesAtOneRequestAMinute()
    {
        var traces = Enumerable
            .Range(0, 21)
            .Select(seed => new TrafficTrace(seed, TrafficKind.Outage, 1 / 60.0, 0, 3600) { End = 3600 });

        Assert.InRange(
            GetMedian(traces.ToList().ConvertAll(trace => Assert.Single(Play(trace)).Opened)),
            10 * 60,
            17 * 60
        );
    }

    private static int GetMedian(List<int> values) => values.Order().ElementAt(values.Count / 2);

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
