using ClustermgrExporter.History;
using ClustermgrSimulator.Access;

namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>Compares what the exporter showed with what the simulator did. A number may be absent or late by one
/// interval of its source, but never wrong.</summary>
internal sealed partial class NumberJudge(MeasuredRun run)
{
    /// <summary>A value is not compared while its truth is undefined, or while two of its sources change. Over several
    /// incidents, that is a quarter of the values. Above this share, the tests fail.</summary>
    public const double MaxSkippedShare = 0.35;

    /// <summary>The seconds between two readings of an access service.</summary>
    private const int Reading = 10;

    /// <summary>A share of failures is that of the last minute, and "all" or "none" needs half of it.</summary>
    private const int Minute = 60;

    /// <summary>The newest reading covers the ten seconds before it, and views are refreshed after each poll.</summary>
    private const int ReadingAge = (2 * Reading) + 5;

    /// <summary>The history joins failures if only one reading between them is clean.</summary>
    private const int MaxPause = 3 * Reading;

    /// <summary>The default of rules.set.SomeClientsFail.percent.</summary>
    private const double FailingShare = 0.05;

    private const double NearlyAll = 0.9;

    private const double Rounding = 0.01;

    private static readonly Kind Writes = new("writes", sent => sent.FailedWrites, one => one.WriteFailures),
        Reads = new("reads", sent => sent.FailedReads, one => one.ReadFailures);

    /// <summary>The names of the series that had a true value to compare with.</summary>
    public HashSet<string> Compared { get; } = [];

    /// <summary>The shown values that were compared with the truth, and those that could not be.</summary>
    public (int Compared, int Skipped) Values { get; private set; }

    public IEnumerable<string> FindMistakes() =>
        [
            .. Enumerable.Range(0, run.Seconds.Count).SelectMany(CheckViews),
            .. CheckHistory(Writes),
            .. CheckHistory(Reads),
            .. CheckFailedRequests(),
        ];

    /// <summary>Returns the periods in which requests have failed, with pauses up to some seconds.</summary>
    private List<(int From, int To)> FindFailures(Kind kind, int pause = 0)
    {
        List<(int From, int To)> periods = [];
        foreach (var second in Enumerable.Range(1, run.Seconds.Count).Where(at => GetShare(kind, at) >= FailingShare))
        {
            if (periods is [.., var last] && second - 1 - last.To <= pause)
            {
                periods[^1] = (last.From, second);
            }
            else
            {
                periods.Add((second - 1, second));
            }
        }
        return periods;
    }

    [GeneratedRegex(@"(\d+)% of (writes|reads)")]
    private static partial Regex Percent();

    private IEnumerable<string> CheckViews(int now)
    {
        if (run.Seconds[now].Shown is not { } shown)
        {
            return [];
        }
        IEnumerable<string?> mistakes =
        [
            .. from series in TrueSeries.All
            let named = shown.Series.Where(one => one.Key.Name == series.Name)
            from one in series.Read(named.ToDictionary(one => one.Key.Labels, one => one.Value))
            select CheckSeries(series, new((series.Name, one.Labels), one.Value), now),
            CheckShare("the tile", Writes, shown.Requests.FailedWriteShare, now),
            CheckShare("the tile", Reads, shown.Requests.FailedReadShare, now),
            .. shown
                .Titles.SelectMany(title => Percent().Matches(title), (title, match) => (title, match.Groups))
                .Select(found =>
                    CheckShare(
                        $"\"{found.title}\"",
                        found.Groups[2].Value == Writes.Name ? Writes : Reads,
                        double.Parse(found.Groups[1].Value, CultureInfo.InvariantCulture) / 100,
                        now
                    )
                ),
            CheckCanWrite(shown.Series.TryGetValue(("cluster_can_write", ""), out var can) ? can : null, now),
            shown.Requests.WritesPerSecond is { } rate && Math.Abs(rate - CountWrites(now)) > 1
                ? $"{rate} writes a second are shown, of {CountWrites(now)}"
                : null,
        ];
        return mistakes.OfType<string>().Select(mistake => $"{now} s: {mistake}");
    }

    private string? CheckSeries(TrueSeries series, KeyValuePair<(string Name, string Labels), double> shown, int now)
    {
        var recent = run.Seconds[Math.Max(0, now - series.Lag)..(now + 1)];
        // Each source is late by its own interval, so two close changes can be found in the opposite order.
        var sources = run.GetSteps(now - series.Lag, now).Select(step => series.FindSource(shown.Key.Labels, step));
        if (
            !recent.TrueForAll(second => second.True.ContainsKey(shown.Key))
            || sources.OfType<string>().Distinct().Count() > 1
        )
        {
            Values = (Values.Compared, Values.Skipped + 1);
            return null;
        }
        Values = (Values.Compared + 1, Values.Skipped);
        Compared.Add(series.Name);
        var values = recent.ConvertAll(second => second.True[shown.Key]);
        return shown.Value < values.Min() || shown.Value > values.Max() + series.Growth
            ? $"{shown.Key} is {shown.Value}, and was truly {values.Min()} to {values.Max()}"
            : null;
    }

    private string? CheckShare(string where, Kind kind, double? shown, int now)
    {
        var shares = GetRecentShares(kind, now, Minute);
        return shown < shares.Min() - Rounding || shown > shares.Max() + Rounding
            ? $"{where} shows {shown:P0} of {kind.Name}, but {shares.Min():P0} to {shares.Max():P0} failed"
            : null;
    }

    private string? CheckCanWrite(double? shown, int now)
    {
        var (shares, halfMinute) = (GetRecentShares(Writes, now), GetRecentShares(Writes, now, Minute / 2));
        var isWrong = shown switch
        {
            1 => shares.Min() > FailingShare + Rounding,
            0.5 => (halfMinute.Max() == 0 && !HaveFailuresReturned(now)) || halfMinute.Min() == 1,
            0 => shares.Max() < NearlyAll && !HasMinuteFailed(now),
            _ => false,
        };
        return isWrong ? $"cluster_can_write is {shown}, but {shares.Min():P0} to {shares.Max():P0} failed" : null;
    }

    /// <summary>Whether nearly all writes have failed in the minute before a recent reading.</summary>
    private bool HasMinuteFailed(int now) =>
        Enumerable
            .Sequence(now - ReadingAge, now, 1)
            .Any(end =>
                Enumerable.Range(end - Minute + 1, Minute).Average(second => GetShare(Writes, second)) >= NearlyAll
            );

    /// <summary>After a second wave within five minutes, there is no all-clear for two minutes. A wave can also be a
    /// change of the share, because each access service has its own verdict.</summary>
    private bool HaveFailuresReturned(int now)
    {
        var ends = Enumerable
            .Range(0, now)
            .Count(second =>
                now - second < 300 + ReadingAge && GetShare(Writes, second) - GetShare(Writes, second + 1) > Rounding
            );
        return ends > 1 && Enumerable.Range(now - 120 - ReadingAge, 120).Any(second => GetShare(Writes, second) > 0);
    }

    private IEnumerable<string> CheckHistory(Kind kind)
    {
        var recorded = run
            .Incidents.SelectMany(incident => kind.GetFailures(incident))
            .Select(range => (From: (int)run.ToSeconds(range.From), To: (int)run.ToSeconds(range.To)))
            .Order()
            .ToList();
        var real = FindFailures(kind);
        if (recorded.Zip(recorded.Skip(1)).Any(pair => pair.Second.From < pair.First.To))
        {
            yield return $"failed {kind.Name} are recorded twice: {string.Join(", ", recorded)}";
        }
        // A failure that is shorter than a reading may be too small a part of it.
        if (
            !AreNear(recorded, FindFailures(kind, MaxPause))
            || !AreNear(real.FindAll(range => range.To - range.From > Reading).ConvertAll(Shorten), recorded)
        )
        {
            yield return $"{kind.Name} failed at {string.Join(", ", real)}; recorded: {string.Join(", ", recorded)}";
        }
        var events = run.Exporter.Registry.Clusters.Single().Publication.History.Events();
        foreach (var resumed in events.Where(one => one.Change.Sentence == $"client {kind.Name} resumed"))
        {
            var at = (int)run.ToSeconds(resumed.At);
            var shares = Enumerable
                .Sequence(at - Reading, at + Reading + CountUnseenSeconds(kind, at + Reading), 1)
                .Select(second => GetShare(kind, second));
            if (shares.All(share => share < FailingShare) || shares.All(share => share >= FailingShare))
            {
                yield return $"{kind.Name} are said to resume at {at} s, but failed at {string.Join(", ", real)}";
            }
        }

        (int From, int To) Shorten((int From, int To) range) =>
            (range.From, range.To - CountUnseenSeconds(kind, range.To));

        // Whether each second of some periods lies within one reading of the others.
        static bool AreNear(List<(int From, int To)> some, List<(int From, int To)> others) =>
            some.SelectMany(range => Enumerable.Range(range.From, range.To - range.From + 1))
                .All(second => others.Exists(other => second >= other.From - Reading && second <= other.To + Reading));
    }

    /// <summary>For how long failures can go on at the share of this second, while their last reading stays below the
    /// failing share.</summary>
    private int CountUnseenSeconds(Kind kind, int second) =>
        GetShare(kind, second) is >= FailingShare and var share ? (int)(Reading * FailingShare / share) : 0;

    /// <summary>Failures below the failing share belong to no incident, or to one that is open anyway. That
    /// can apply to the first and the last reading of each period.</summary>
    private IEnumerable<string> CheckFailedRequests()
    {
        var recorded = run.Incidents.Sum(incident => incident.FailedRequests?.Writes ?? 0);
        var least = FindFailures(Writes)
            .Where(range => range.To - range.From > Reading)
            .Sum(range =>
                run.Seconds[range.To].Sent.FailedWrites
                - run.Seconds[range.From].Sent.FailedWrites
                - (2 * Reading * FailingShare * CountWrites(range.To))
            );
        var all = run.Seconds[^1].Sent.FailedWrites;
        if (recorded < least || recorded > all)
        {
            yield return $"the incidents have {recorded} failed writes, of {least} to {all}";
        }
        var counted = run
            .Seconds.FindLast(second => second.Shown is not null)!
            .Shown!.Series.GetValueOrDefault(("client_requests_total", "operation=write,result=failed"));
        if (counted != all)
        {
            yield return $"client_requests_total has {counted} failed writes, of {all}";
        }
    }

    /// <param name="window">The seconds that the shown value sums up.</param>
    private List<double> GetRecentShares(Kind kind, int now, int window = Reading) =>
        [.. Enumerable.Sequence(now - ReadingAge - window + Reading, now, 1).Select(second => GetShare(kind, second))];

    private long CountWrites(int second) => run.Seconds[second].Sent.Writes - run.Seconds[second - 1].Sent.Writes;

    /// <summary>The share that failed in the second before this one.</summary>
    private double GetShare(Kind kind, int second) =>
        second < 1 || second >= run.Seconds.Count
            ? 0
            : (kind.GetFailed(run.Seconds[second].Sent) - kind.GetFailed(run.Seconds[second - 1].Sent))
                / Math.Max(1.0, CountWrites(second));

    private sealed record Kind(
        string Name,
        Func<SentRequests, long> GetFailed,
        Func<IncidentRecord, ImmutableArray<TimeRange>> GetFailures
    );
}
