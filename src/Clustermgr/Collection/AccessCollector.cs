using Clustermgr.Client;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;
using Clustermgr.Sources.Hosts;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Reads the counters of the access services, and probes those whose counters cannot be read.</summary>
/// <param name="canaryClient">Reaches the canary's addresses; null to leave them out.</param>
public sealed class AccessCollector(
    ProbeClient client,
    ProbeClient? canaryClient,
    ProbeBudget budget,
    ClusterState state,
    SteadyClock clock
)
{
    public static readonly TimeSpan Interval = TrafficWindow.Interval;

    private static readonly TimeSpan OneOffWindow = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan SteadyAfter = TimeSpan.FromMinutes(5);

    /// <summary>A service whose counters are unread for this long has an alert of its own.</summary>
    private static readonly TimeSpan GoneAfter = TimeSpan.FromMinutes(5);

    private const int MaxExtraWindows = 3;

    /// <summary>The clusters of a service are listed again once in this many rounds.</summary>
    private const int ListingRounds = 30;

    private int _round;

    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var (began, lists) = (clock.Now, _round++ % ListingRounds == 0);
        var read = await budget.RunAsync([.. state.Snapshot.Access.All], (AccessRecord access) =>
            ReadAsync(access, began, lists, ct)
        );
        var unlisted = read.FirstOrDefault(access =>
            access is { IsListingUnread: true, IsCanary: false } && began - access.ReadAt < GoneAfter
        );
        state.Apply(before =>
            (before with { At = clock.Now, Access = before.Access with { All = [.. read] } }).NoteRead(
                UnreadSource.Access,
                "/access/status",
                unlisted is null ? null : $"at {unlisted.Name}",
                clock.Now
            )
        );
        return true;
    }

    /// <summary>Takes the two samples that a rate needs, for a one-off check. It measures longer while too few
    /// requests have failed to tell a fault from a stray error.</summary>
    public async Task MeasureAsync(CancellationToken ct)
    {
        await CollectAsync(ct);
        for (
            var extra = 0;
            extra == 0 || (extra <= MaxExtraWindows && state.Snapshot.Access.All.Any(IsUndecided));
            extra++
        )
        {
            await clock.DelayAsync(OneOffWindow, ct);
            await CollectAsync(ct);
        }
    }

    private bool IsUndecided(AccessRecord access)
    {
        var sum = Traffic.Sum(access.Window.Samples.Select(sample => sample.Traffic));
        var share = state.Snapshot.Settings.Paging.FailingShare;
        return new[] { sum.Writes, sum.Reads }.Any(count => count.FailedShare >= share && !count.Fails(share));
    }

    private async Task<AccessRecord> ReadAsync(
        AccessRecord access,
        DateTimeOffset at,
        bool listsClusters,
        CancellationToken ct
    )
    {
        if ((access.IsCanary ? canaryClient : client) is not { } reader)
        {
            return access;
        }
        var (counters, failure) = await reader.ReadMetricsAsync(
            access.Url,
            (body, stop) => AccessCounters.ParseAsync(body, state.Snapshot.ClusterId, stop),
            isRetry: false,
            ct
        );
        if (counters is null)
        {
            return access with
            {
                ReadFailure = failure,
                Probes = access.IsCanary ? access.Probes : await ProbeAsync(access, failure, ct),
            };
        }
        // The meaning of 552 depends on the limiter, which a restart may have changed.
        var lists =
            listsClusters
            || access is { Listing: null } or { IsListingUnread: true }
            || counters.AmbiguousWrites != access.Counters?.AmbiguousWrites;
        var listing = lists ? await reader.ReadAccessListingAsync(access.Url, ct) : access.Listing;
        return (
            access with
            {
                Probes = access.Probes.Add(new(ProbeOutcome.Answers), [], clock.Now),
                Listing = listing ?? access.Listing,
                IsListingUnread = listing is null,
            }
        ).Add(counters, at, state.Snapshot.ToWallClock(at));
    }

    /// <summary>A service that lets both the read and the probe wait has failed twice. While polls of the members come
    /// and go too, the exporter's own link may be losing packets, and only the probe counts.</summary>
    private async Task<ProbeHistory> ProbeAsync(AccessRecord access, string? failure, CancellationToken ct)
    {
        var result = await client.ProbeAsync(access.Url, listsDisks: false, ct);
        var (snapshot, probes) = (state.Snapshot, access.Probes.Add(result, [], clock.Now));
        var isLinkSteady = snapshot.Members.All(member =>
            member.Tallies[(int)Endpoint.Stat].Polls[(int)Outcome.Timeout] == 0
            || clock.Now - member.Since > SteadyAfter
        );
        return
            failure == ProbeClient.MetricsTimeout
            && result is { Outcome: ProbeOutcome.Hung, WasLate: false }
            && isLinkSteady
            ? probes.Add(result, [], clock.Now)
            : probes;
    }
}
