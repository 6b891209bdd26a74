namespace Clustermgr.Tests.Analysis;

internal enum TrafficKind
{
    Nothing,
    Burst,
    BurstThenNoTraffic,
    Outage,
    Partial,
    Waves,
    SlowRecovery,
    WritersGiveUp,
    Grows,
    ShortWaves,

    // Uneven traffic: clients write in batches, pause, or block on timeouts.
    BatchesFail,
    BatchesHalfFail,
    Blocked,
    BlockedForTwoMinutes,
    BlockedInWaves,
    OutageAfterAPause,
    BatchesAndADoomedRequest,
    OneBatchFails,
    BurstAfterAPause,
    BurstThenAPause,
    BlockedForAMoment,
    RateFalls,

    // Not among the random traces.
    BatchesGrow,
}

/// <summary>Random writes through one access service. Times are in seconds, and the fault begins at 0.</summary>
/// <param name="Noise">The share of writes that fail without any fault.</param>
/// <param name="Share">The share that a partial fault fails.</param>
/// <param name="Retries">The factor by which clients send more while all writes fail.</param>
internal sealed record TrafficTrace(
    int Seed,
    TrafficKind Kind,
    double Rate,
    double Noise,
    int Length,
    double Share = 0.5,
    int Retries = 1
)
{
    public const int Begin = -720,
        Step = 10;

    public int End { get; init; } = 1080;

    public bool IsFault => Kind is >= TrafficKind.Outage and <= TrafficKind.OutageAfterAPause;

    public (int Period, int Length) Batches { get; init; } = (60, 1);

    public static TrafficTrace CreateUneven(int seed)
    {
        var random = new Random(seed);
        var kind = TrafficKind.BatchesFail + (seed % 12);
        var length = kind switch
        {
            <= TrafficKind.BatchesHalfFail => 500,
            TrafficKind.BlockedForTwoMinutes => 120,
            <= TrafficKind.OutageAfterAPause => 540,
            _ => Choose(10, 20),
        };
        return new(random.Next(), kind, Choose(20, 50, 200), Choose(0, 0.001, 0.01), length)
        {
            Batches = (Choose(60, 120, 240), Choose(1, 5, 15)),
        };

        T Choose<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    public static TrafficTrace Create(int seed)
    {
        var random = new Random(seed);
        var kind = (TrafficKind)(seed % (int)TrafficKind.BatchesFail);
        var length = kind switch
        {
            < TrafficKind.Outage => Choose(10, 20),
            TrafficKind.ShortWaves => 720,
            _ => Choose(300, 560, 720),
        };
        return new(
            random.Next(),
            kind,
            Choose(0.5, 2, 20, 200),
            Choose(0, 0.001, 0.01),
            length,
            Choose(0.25, 0.5),
            Choose(1, 5)
        );

        T Choose<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    /// <summary>Returns the service's counter at each reading.</summary>
    public IEnumerable<(int At, RequestCount Total)> Read(int service = 0)
    {
        var (random, total) = (new Random(Seed ^ service), default(RequestCount));
        for (var at = Begin + (Seed % Step); at + Step < End; at += Step)
        {
            var seconds = Enumerable.Range(at, Step).Select(GetLoad).ToList();
            var failing = seconds.Sum(load => load.Rate * Math.Max(load.Failing, Noise));
            total = total.Add(
                new RequestCount(
                    DrawPoisson(random, seconds.Sum(load => load.Rate) - failing),
                    DrawPoisson(random, failing)
                )
            );
            yield return (at + Step, total);
        }
    }

    /// <summary>Judges pages by the injected fault alone. Returns null if they are right.</summary>
    public string? FindMistake(List<(int Opened, int Resolved)> pages) =>
        !IsFault ? (pages.Count > 0 ? "false" : null)
        : pages.Exists(page => page.Opened < 0) ? "false"
        : !pages.Exists(page => page.Opened <= (Kind == TrafficKind.ShortWaves ? 720 : 300)) ? "missed"
        : pages.Exists(page => page.Opened > Length + 20) ? "after the end"
        : pages.Count > (Kind == TrafficKind.Grows ? 2 : 1) ? "twice"
        : pages.Max(page => page.Resolved) > Length + 360 || pages.Exists(page => page.Resolved == End) ? "stays open"
        : pages.Max(page => page.Resolved) < Length - 60 ? "resolves early"
        : null;

    private (double Rate, double Failing) GetLoad(int second) =>
        Kind switch
        {
            >= TrafficKind.BatchesFail => GetUnevenLoad(second),
            TrafficKind.BurstThenNoTraffic when second >= Length => (0, 0),
            _ when second < 0 || second >= Length => (Rate, 0),
            TrafficKind.Nothing => (Rate, 0),
            TrafficKind.Partial => (Rate, Share),
            TrafficKind.Waves => (Rate, second % 60 < 20 ? 1 : 0),
            TrafficKind.ShortWaves => (Rate, second % 60 < 12 ? 1 : 0),
            TrafficKind.SlowRecovery => (Rate, Math.Min(1, (Length - second) / 120.0)),
            TrafficKind.WritersGiveUp => (second < 150 ? Rate : 0, 1),
            TrafficKind.Grows => (Rate, second < Length - 150 ? Share : 1),
            _ => (Rate * Retries, 1),
        };

    private (double Rate, double Failing) GetUnevenLoad(int second)
    {
        var fails = second >= 0 && second < Length && !(Kind == TrafficKind.BlockedInWaves && second % 120 >= 60);
        var (failing, elapsed) = (fails ? 1.0 : 0, second - Begin);
        var batchRate = elapsed % Batches.Period < Batches.Length ? 3 * Rate : 0;
        return Kind switch
        {
            TrafficKind.BatchesAndADoomedRequest => elapsed % 60 < Batches.Length ? (3 * Rate, 0) : (1 / 60.0, 1),
            TrafficKind.BatchesFail or TrafficKind.OneBatchFails => (batchRate, failing),
            TrafficKind.BatchesHalfFail => (batchRate, failing / 2),
            TrafficKind.BatchesGrow => (batchRate, second < Length / 2 ? failing / 2 : failing),
            TrafficKind.OutageAfterAPause or TrafficKind.BurstAfterAPause => (
                second is > -400 and < 0 ? 0 : Rate,
                failing
            ),
            TrafficKind.BurstThenAPause => (
                second < Length ? Rate
                : second > 500 ? 0.5
                : 0,
                failing
            ),
            TrafficKind.RateFalls => (second > 0 ? Rate / 50 : Rate, 0),
            _ => (fails ? Rate / 50 : Rate, failing),
        };
    }

    /// <summary>Counts arrivals with exponential gaps. A large count is near its mean anyway.</summary>
    private static long DrawPoisson(Random random, double mean)
    {
        if (mean > 500)
        {
            return (long)mean;
        }
        var count = 0;
        while ((mean += Math.Log(random.NextDouble())) > 0)
        {
            count++;
        }
        return count;
    }
}
