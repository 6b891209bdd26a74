using System.Collections.Concurrent;
using Clustermgr.Sources.Hosts;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Probes each host of a cluster for a command, and a second time if it fails. No host waits for the timeouts
/// of another, while probes are left in the budget.</summary>
/// <param name="probe">Returns the host's history with one more probe.</param>
internal sealed class HostSweep(
    Func<HostRecord, Task<ProbeHistory>> probe,
    ProbeBudget budget,
    SteadyClock clock,
    CancellationToken ct
)
{
    /// <summary>The fractions of its multiples are spread evenly, however many are taken.</summary>
    private const double GoldenRatio = 1.618034;

    private readonly ConcurrentDictionary<string, (HostRecord Host, ProbeHistory Probes)> _results = new();
    private readonly ConcurrentQueue<Task> _retries = new();
    private readonly ConcurrentDictionary<string, bool> _reachedIdcs = new();

    /// <summary>Whether any blobnode of the sample responds. If none does, a firewall probably drops the probes, and
    /// more of them would only time out.</summary>
    private readonly TaskCompletionSource<bool> _isReached = new();

    public IEnumerable<(HostRecord Host, ProbeHistory Probes)> Results => _results.Values;

    public async Task RunAsync(IEnumerable<HostRecord> all)
    {
        // Probe hosts with an expired heartbeat first, since a deadline may cut the sweep short. Hosts that fail
        // together are often neighbors, so the others are spread over each IDC's list.
        List<HostRecord> hosts =
        [
            .. from idc in all.GroupBy(host => host.Idc)
            from turn in idc.Index()
            orderby turn.Item.ExpiredSince is null, turn.Index * GoldenRatio % 1
            select turn.Item,
        ];
        var sample = hosts.Count(host => host.ExpiredSince is not null) + ProbeBudget.MaxShare;
        await Task.WhenAll(ProbeSampleAsync([.. hosts.Take(sample)]), ProbeRestAsync([.. hosts.Skip(sample)]));
        await Task.WhenAll(_retries);
    }

    private async Task ProbeSampleAsync(List<HostRecord> hosts)
    {
        try
        {
            await budget.RunAsync(hosts, ProbeFirstAsync);
        }
        finally
        {
            _isReached.TrySetResult(false);
        }
    }

    private async Task ProbeRestAsync(List<HostRecord> hosts)
    {
        if (await _isReached.Task)
        {
            await budget.RunAsync([.. hosts], _ => ProbeFirstAsync(TakeNext(hosts)));
        }
    }

    /// <summary>An IDC that has not responded comes last, because its timeouts can use up the deadline.</summary>
    private HostRecord TakeNext(List<HostRecord> left)
    {
        lock (left)
        {
            var next = left.Find(host => _reachedIdcs.ContainsKey(host.Idc)) ?? left[0];
            left.Remove(next);
            return next;
        }
    }

    private async Task<ProbeHistory> ProbeFirstAsync(HostRecord host)
    {
        var retryAt = clock.Now + ProbeCollector.RetryAfter;
        var first = ProbeAsync(host);
        var early = RetryEarlyAsync(host, first);
        var probes = await first;
        if (probes.IsUndecided)
        {
            _retries.Enqueue(RetryAsync(host with { Probes = probes }, retryAt, early));
        }
        return probes;
    }

    /// <summary>Retries while the first probe is still waiting, as if that probe could not connect. Returns null if it
    /// has ended, or if no blobnode has responded yet.</summary>
    private async Task<ProbeHistory?> RetryEarlyAsync(HostRecord host, Task first)
    {
        await clock.DelayAsync(ProbeCollector.RetryAfter, ct);
        var assumed = host with { Probes = host.Probes.Add(new(ProbeOutcome.Unreachable), [], clock.Now) };
        return first.IsCompleted || !_isReached.Task.IsCompleted
            ? null
            : await budget.RunOneAsync(() => probe(assumed), ct);
    }

    /// <summary>The early retry counts only if neither probe could connect: a process must stall for two whole timeouts
    /// to be called hung.</summary>
    private async Task RetryAsync(HostRecord host, DateTimeOffset at, Task<ProbeHistory?> early)
    {
        if (IsUnreachable(host.Probes) && await early is { } confirmed && IsUnreachable(confirmed))
        {
            Store(host, confirmed);
            return;
        }
        var wait = at - clock.Now;
        await clock.DelayAsync(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, ct);
        await budget.RunOneAsync(() => ProbeAsync(host), ct);
    }

    private async Task<ProbeHistory> ProbeAsync(HostRecord host)
    {
        var probes = await probe(host);
        Store(host, probes);
        return probes;
    }

    private void Store(HostRecord host, ProbeHistory probes)
    {
        _results.AddOrUpdate(host.Url, (host, probes), (_, first) => (first.Host, probes));
        if (host.IsBlobnode && probes.HasAnswered)
        {
            _reachedIdcs[host.Idc] = true;
            _isReached.TrySetResult(true);
        }
    }

    private static bool IsUnreachable(ProbeHistory probes) =>
        probes is { Last: ProbeOutcome.Unreachable, MayBeHung: false };
}
