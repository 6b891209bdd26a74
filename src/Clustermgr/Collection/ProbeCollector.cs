using System.Collections.Concurrent;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Timing;

namespace Clustermgr.Collection;

/// <summary>Probes the blobnodes, proxies and schedulers, within the budget that all clusters share.</summary>
public sealed class ProbeCollector(
    ClusterConfig cluster,
    PollSettings config,
    ProbeClient client,
    ProbeBudget budget,
    ClusterState state,
    SteadyClock clock
)
{
    /// <summary>The delay between a first failed probe and the retry that confirms the failure.</summary>
    internal static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(1);

    /// <summary>A probe may run this much early, so that timer jitter does not postpone it by a whole round.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan MinSweepInterval = TimeSpan.FromMinutes(1);

    /// <summary>A host that has been down for this long is probed every SettledInterval, not in every round.</summary>
    private static readonly TimeSpan SettledAfter = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan SettledInterval = TimeSpan.FromSeconds(30);

    /// <summary>Long, because each rejected /stat request appears in the blobnode's error counters and audit
    /// log.</summary>
    private static readonly TimeSpan RetryRejectedAfter = TimeSpan.FromHours(6);

    private readonly ConcurrentDictionary<string, DateTimeOffset> _probedAt = new(StringComparer.Ordinal);
    private DateTimeOffset? _lastRound;
    private DateTimeOffset _sweptAt;
    private (bool Clients, bool Members) _failures;
    private HashSet<string> _failedBlobnodes = [];
    private double _credit;
    private int _blobnodes;
    private bool _isCounted;

    /// <summary>10 s by default. It applies where short outages matter: to proxies, without which writes fail at once,
    /// and to a process that was down a few minutes ago.</summary>
    private TimeSpan ShortInterval => config.SchedulerInterval / 3;

    /// <param name="ct">Must be the same in every call. Cancelling it releases the cluster's share of the
    /// budget.</param>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var hosts = GetProbed().ToList();
        if (!_isCounted)
        {
            _isCounted = true;
            ct.Register(() => SetBlobnodeCount(0));
        }
        SetBlobnodeCount(ct.IsCancellationRequested ? 0 : hosts.Count(host => host.IsBlobnode));
        // Clear the probe history of hosts that are no longer probed.
        if (hosts.Count < state.Snapshot.Hosts.All.Length)
        {
            Apply(state.Snapshot.Hosts.All.Except(hosts).Select(host => (host, ProbeHistory.None)));
        }

        await ProbeTwiceAsync(ChooseDue(hosts), ct);
        return true;
    }

    /// <summary>Probes all hosts for a command. The results before a cancellation count too.</summary>
    public async Task SweepAsync(CancellationToken ct)
    {
        var sweep = new HostSweep(AddProbeAsync, budget, clock, ct);
        try
        {
            await sweep.RunAsync(GetProbed());
        }
        finally
        {
            Apply(sweep.Results);
        }

        async Task<ProbeHistory> AddProbeAsync(HostRecord host) =>
            await ProbeAsync(host, clock.Now, ct) is { } result
                ? state.Snapshot.AddProbe(host, result, clock.Now)
                : ProbeHistory.None;
    }

    /// <summary>Postpones the probe of a scheduler that has just served /stats, unless its last probes
    /// failed.</summary>
    public void OnAnswer(Uri scheduler)
    {
        var url = scheduler.GetLeftPart(UriPartial.Authority);
        if (state.Snapshot.Hosts.Find(url)?.Probes.Verdict is null or ProbeOutcome.Answers)
        {
            _probedAt[url] = clock.Now + config.PollInterval;
        }
    }

    private void SetBlobnodeCount(int blobnodes) =>
        budget.Add(blobnodes - Interlocked.Exchange(ref _blobnodes, blobnodes));

    private IEnumerable<HostRecord> GetProbed()
    {
        var all = state.Snapshot.Hosts.All;
        return all.Where(host => host.IsBlobnode)
            .Concat(
                all.Where(host => !host.IsBlobnode && config.SchedulerInterval > TimeSpan.Zero)
                    .GroupBy(host => (host.Service, host.Idc))
                    .SelectMany(idc => idc.Take(Thresholds.MaxPolledHosts))
            );
    }

    private List<HostRecord> ChooseDue(List<HostRecord> hosts)
    {
        var now = clock.Now;
        if (hosts.Count == 0 || IsSweepDue(now))
        {
            return hosts;
        }
        var interval = budget.GetInterval(config.ProbeInterval);
        var elapsed = now - _lastRound ?? config.ProbeInterval;
        (_lastRound, _credit) = (now, Math.Min(_blobnodes + 1, _credit + (_blobnodes * (elapsed / interval))));
        var analysis = state.Analysis;
        // Proxies are probed together, so that an outage of all is not first taken for one of some.
        var areProxiesDue = hosts.Exists(host =>
            host.Service == ServiceRecord.Proxy
            && (IsSuspect(host) ? now - host.Probes.Since < ShortInterval : IsOlder(host, ShortInterval))
        );
        var due = hosts.FindAll(IsDue);
        var inTurn = hosts
            .Where(host => host.IsBlobnode && !IsSuspect(host) && !IsDue(host) && IsOlder(host, config.ProbeInterval))
            .OrderBy(host => _probedAt.GetValueOrDefault(host.Url))
            .Take((int)_credit)
            .ToList();
        _credit -= inTurn.Count;
        return [.. due, .. inTurn];

        bool IsDue(HostRecord host) =>
            host switch
            {
                _ when IsSuspect(host) => now - host.Probes.Since < SettledAfter
                    || !analysis.Services.Hosts.GetLiveness(host).IsUnavailable
                    || IsOlder(host, SettledInterval),
                { Service: ServiceRecord.Proxy } => areProxiesDue,
                _ when analysis.Memory.Outages.ContainsKey(new(host.Service, host.Url)) => IsOlder(host, ShortInterval),
                _ => !host.IsBlobnode && IsOlder(host, config.SchedulerInterval),
            };

        bool IsOlder(HostRecord host, TimeSpan age) =>
            host.Probes.Last is null || now - _probedAt.GetValueOrDefault(host.Url) >= age - Slack;

        // Suspects are probed in every round. Hosts that probes have never reached are excluded, or they would stay
        // suspects forever.
        bool IsSuspect(HostRecord host) =>
            host.Probes is { IsUndecided: true } or { Latency.Recent: > 0 }
            || (
                analysis.Services.Hosts.GetLiveness(host) is not (Liveness.Healthy or Liveness.Retired)
                && (analysis.Services.IsVerified(host) || host.Probes.Last is null)
            );
    }

    /// <summary>All hosts are probed once when clients start to fail, when a member becomes unhealthy, and when a
    /// further blobnode fails.</summary>
    private bool IsSweepDue(DateTimeOffset now)
    {
        var analysis = state.Analysis;
        var failures = (
            Clients: analysis.Clients.ForAlerts.Writes?.Obstacle is not null
                || analysis.Snapshot.Canaries.Any(canary => canary.Tries.Any(tries => tries.Put.IsInDoubt)),
            Members: analysis.Raft.AreHeartbeatsUnreliable(now)
                || analysis.Snapshot.Members.Any(member => member is { Outcome: not null, Up: false })
        );
        var failed = analysis
            .Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)
            .Select(host => host.Url)
            .ToHashSet();
        var hasBegun =
            !failed.IsSubsetOf(_failedBlobnodes)
            || (failures.Clients && !_failures.Clients)
            || (failures.Members && !_failures.Members);
        if (hasBegun && now - _sweptAt < MinSweepInterval)
        {
            return false;
        }
        (_failures, _failedBlobnodes, _sweptAt) = (failures, failed, hasBegun ? now : _sweptAt);
        return hasBegun;
    }

    private async Task ProbeTwiceAsync(List<HostRecord> hosts, CancellationToken ct)
    {
        if (!await ProbeAsync(hosts, ct))
        {
            return;
        }
        var urls = hosts.Select(host => host.Url).ToHashSet();
        if (
            state.Snapshot.Hosts.All.Where(host => host.Probes.IsUndecided && urls.Contains(host.Url)).ToList()
            is [_, ..] failed
        )
        {
            await clock.DelayAsync(failed.Exists(state.Analysis.Services.IsVerified) ? RetryAfter : TimeSpan.Zero, ct);
            await ProbeAsync(failed, ct);
        }
    }

    private async Task<bool> ProbeAsync(List<HostRecord> hosts, CancellationToken ct)
    {
        var (snapshot, now) = (state.Snapshot, clock.Now);
        var results = await budget.RunAsync(hosts, host => ProbeAsync(host, now, ct));
        return Apply(
            hosts.Zip(results, (host, result) =>
                (host, result is null ? ProbeHistory.None : snapshot.AddProbe(host, result, clock.Now))
            )
        );
    }

    /// <summary>Stores probe histories and returns whether any changed. Only a change triggers a new
    /// analysis.</summary>
    private bool Apply(IEnumerable<(HostRecord Host, ProbeHistory Probes)> probed)
    {
        var changed = probed
            .Where(pair => pair.Probes != pair.Host.Probes)
            .DistinctBy(pair => pair.Host.Url)
            .ToDictionary(pair => pair.Host.Url, pair => pair.Probes);
        if (changed.Count > 0)
        {
            state.Apply(before => before.ApplyProbes(changed, clock.Now));
        }

        return changed.Count > 0;
    }

    /// <summary>Returns null if the host's address is invalid or cannot be reached from this machine.</summary>
    private async Task<ProbeResult?> ProbeAsync(HostRecord host, DateTimeOffset now, CancellationToken ct)
    {
        _probedAt[host.Url] = now;
        return MemberUrl.ParseAddress(host.Url).Result is { } address && cluster.CanReach(address)
            ? await client.ProbeAsync(
                address.Url,
                listsDisks: host.IsBlobnode && !(now - host.Probes.RejectedAt < RetryRejectedAfter),
                ct
            )
            : null;
    }
}
