using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>What the writes, or the reads, in a window of requests show.</summary>
/// <param name="Answer">Null without requests, or with failures that are too few to prove anything.</param>
public readonly record struct RequestVerdict(ClientCan? Answer, RequestCount Recent)
{
    /// <summary>From this share on, all requests count as failing.</summary>
    internal const double NearlyAll = 0.9;

    /// <summary>The time over which <see cref="IsSustained"/> takes the share.</summary>
    internal static readonly TimeSpan Retention = TimeSpan.FromMinutes(12);

    private const int LatestRequests = 5;

    // The promise is a page after failures in each of 12 minutes, a fifth of all requests. These leave time to send it.
    private const double SustainedShare = 1 / 6.0;
    private static readonly TimeSpan SustainedFor = TimeSpan.FromMinutes(10),
        MaxPause = TimeSpan.FromSeconds(130);

    public bool Fails => Answer > ClientCan.Yes;

    /// <summary>Whether the latest requests fail too. A burst that is over stays in the window for a minute.</summary>
    public bool IsCurrent { get; private init; }

    /// <summary>Whether requests have failed again and again for ten minutes, however few there are.</summary>
    public bool IsSustained { get; private init; }

    /// <summary>Whether requests succeeded within the last half minute, and none of them counts as failing.</summary>
    public bool IsFresh { get; private init; }

    internal static RequestVerdict Decide(
        TrafficWindow window,
        Func<Traffic, RequestCount> kind,
        double failingShare,
        DateTimeOffset now
    )
    {
        var recent = window.GetRecent(kind, now);
        var latest = window.Sum(kind, now, TimeSpan.Zero, LatestRequests).Count;
        var isSustained = FailsAgainAndAgain(window, kind, Math.Max(failingShare, SustainedShare), now);
        var isCurrent = isSustained || latest.FailedShare >= failingShare;
        if (isSustained || (recent.Fails(failingShare) && (isCurrent || SumLast(TrafficWindow.Minute).Failed > 0)))
        {
            var areAll = window.Sum(kind, now, TrafficWindow.Minute / 2, 2 * LatestRequests).Count.Fails(NearlyAll);
            return new(areAll ? ClientCan.No : ClientCan.Sometimes, recent)
            {
                IsCurrent = isCurrent,
                IsSustained = isSustained,
            };
        }

        var works = recent.FailedShare < failingShare || latest.FailedShare < failingShare;
        return new(works ? ClientCan.Yes : null, recent)
        {
            IsFresh = SumLast(TrafficWindow.Minute / 2).FailedShare < failingShare,
        };

        RequestCount SumLast(TimeSpan length) => window.Sum(kind, now, length, minRequests: 0).Count;
    }

    private static bool FailsAgainAndAgain(
        TrafficWindow window,
        Func<Traffic, RequestCount> kind,
        double share,
        DateTimeOffset now
    )
    {
        // The last failure may be only half a pause old: the page's hold-down covers the other half.
        var since = now + (MaxPause / 2);
        for (var i = window.Samples.Length - 1; i >= 0 && since - window.Samples[i].At <= MaxPause; i--)
        {
            since = kind(window.Samples[i].Traffic).Failed > 0 ? window.Samples[i].At : since;
        }

        return now - since >= SustainedFor
            && kind(Traffic.Sum(window.Samples.Select(sample => sample.Traffic))).FailedShare >= share;
    }
}
