namespace Clustermgr.Collection;

public sealed class DiskIoCollector(
    PollSettings config,
    ProbeClient client,
    ProbeBudget budget,
    ClusterState state,
    SteadyClock clock
)
{
    /// <summary>Each response in flight takes about 100 KB for decompression and parsing.</summary>
    private const int MaxConcurrent = 12;

    private static readonly TimeSpan OneOffInterval = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, (DateTimeOffset At, int Failures)> _attempts = [];

    private DiskIoRecords Records => state.Snapshot.DiskIo;

    private IEnumerable<string> RespondingHosts =>
        from host in state.Snapshot.Hosts.All
        where host is { IsBlobnode: true, Probes.Verdict: ProbeOutcome.Answers }
        select host.Url;

    /// <summary>Reads the blobnodes that are due. A busy disk has operations in flight in most samples, so a host is
    /// read early only after a second sample without progress, or while canary writes fail.</summary>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        var areWritesFailing = state.Snapshot.CanaryTries.Any(tries => tries.Put.IsInDoubt);
        // Metrics are read at half the rate that the budget allows for probes.
        var interval = 2 * budget.GetInterval((areWritesFailing ? config.PollInterval : config.DiskHealthInterval) / 2);
        var due = clock.Now - interval + (config.PollInterval / 2);
        // Spread a large cluster over the interval: the samples of a round stay in memory until it ends.
        var perRound = Math.Max(ProbeBudget.MaxShare, 1.5 * RespondingHosts.Count() * (config.PollInterval / interval));
        var regular = RespondingHosts
            .Where(host => GetLastAttempt(host) <= due)
            .OrderBy(GetLastAttempt)
            .Take((int)perRound);
        await ReadAsync([.. RespondingHosts.Where(host => IsUndecided(host, samples: 2)).Union(regular)], ct);
        return true;
    }

    /// <summary>Samples all blobnodes for a one-off check. Blobnodes with operations in flight are sampled again until
    /// each disk has made progress or is considered hung.</summary>
    /// <param name="duration">The minimum time for which all disks are observed.</param>
    /// <param name="say">Prints a notice, once, if the check has to wait.</param>
    public async Task MeasureAsync(TimeSpan duration, Action<string>? say, CancellationToken ct)
    {
        var (began, hosts) = (clock.Now, RespondingHosts.ToList());
        await ReadAsync(hosts, ct);
        while (clock.Now - began < duration)
        {
            await clock.DelayAsync(DiskHealthRules.HungAfter, ct);
            await ReadAsync(hosts, ct);
        }

        // Follow only stalls that have already begun: a busy disk shows a new stall in every sample.
        began = clock.Now;
        for (var round = 0; (hosts = hosts.FindAll(host => IsUndecided(host, 1, began))).Count > 0; round++)
        {
            if (round == 1)
            {
                say?.Invoke($"a disk of {hosts[0]} completes no operation; watching it for up to 30 s");
            }
            await clock.DelayAsync(OneOffInterval, ct);
            await ReadAsync(hosts, ct);
        }
    }

    private DateTimeOffset GetLastAttempt(string host) => _attempts.GetValueOrDefault(host).At;

    private bool IsUndecided(string host, int samples, DateTimeOffset? stalledBy = null) =>
        Records
            .ByHost.GetValueOrDefault(host, [])
            .Any(disk =>
                disk.Stalls.Any(stall => stall.Samples >= samples && !(stall.Since > stalledBy))
                && !DiskHealthRules.IsHung(disk)
                && !state.Snapshot.Disks.HasLeftService(host, disk.Id)
            );

    private async Task ReadAsync(List<string> hosts, CancellationToken ct)
    {
        var clusterId = state.Snapshot.ClusterId;
        var samples = await budget.RunAsync(
            hosts,
            async host => (Counters: await client.ReadDiskCountersAsync(new(host), clusterId, ct), At: clock.Now),
            ct,
            MaxConcurrent
        );
        var records = Records;
        foreach (var (host, (counters, at)) in hosts.Zip(samples))
        {
            var failures = counters is null ? _attempts.GetValueOrDefault(host).Failures + 1 : 0;
            _attempts[host] = (at, failures);
            records = failures == 0 || failures >= config.StaleAfter ? records.Add(host, counters, at) : records;
        }

        if (records.ByHost.Keys.Except(RespondingHosts).ToList() is [_, ..] unresponsive)
        {
            records = records with { ByHost = records.ByHost.RemoveRange(unresponsive) };
        }
        if (records != Records)
        {
            state.Apply(before => before with { At = clock.Now, DiskIo = records });
        }
    }
}
