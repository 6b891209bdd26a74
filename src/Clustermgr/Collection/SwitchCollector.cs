using System.Collections.Concurrent;
using Clustermgr.Client;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Collection;

/// <summary>Reads the task switches. These reads also show whether the cluster has a quorum.</summary>
public sealed class SwitchCollector(ClusterCollector cluster)
{
    /// <summary>A second connection is opened only if reading all switches takes longer than this. A thousand extra
    /// connections would cost 10 MiB.</summary>
    private static readonly TimeSpan SecondReadDelay = TimeSpan.FromMilliseconds(250);

    private ImmutableArray<string> _skipped = [];
    private HashSet<ulong> _knownFailures = [];

    /// <summary>True if the last round skipped a switch that the scheduler no longer reports as enabled.</summary>
    public bool HasUnconfirmed =>
        cluster.State.Snapshot.Switches.Any(entry => _skipped.Contains(entry.Key) && !IsConfirmed(entry));

    /// <summary>Whether a disk has failed since the switch disk_repair was last read for that reason.</summary>
    public bool HasNewFailure => !_knownFailures.IsSupersetOf(FailedDisks);

    private IEnumerable<ulong> FailedDisks =>
        cluster
            .State.Snapshot.Disks.Disks.Where(disk => disk.State == DiskState.Broken)
            .Select(disk => disk.Disk.Id)
            .Concat(
                cluster.State.Snapshot.Hosts.Suspects.SelectMany(host => host.Probes.FailedDisks, (_, disk) => disk.Id)
            );

    /// <summary>Reads disk_repair if a disk has just failed. Its page advises waiting only if repair is on.</summary>
    public async Task CollectAfterFailureAsync(CancellationToken ct)
    {
        if (HasNewFailure)
        {
            _knownFailures = [.. FailedDisks];
            await new ReadRound(cluster, Endpoint.Config).AskAsync(
                client => client.GetSwitchAsync(TaskReading.DiskRepair, ct),
                (before, reading, at) => before.Apply(TaskReading.DiskRepair, reading, at)
            );
        }
    }

    private bool IsConfirmed(SwitchRecord entry) => TaskSwitches.IsConfirmedBy(entry, cluster.State.Snapshot.Scheduler);

    /// <summary>True if all members respond and no disk is broken, repairing or dropping. Only then is it acceptable to
    /// notice a disabled task some seconds late.</summary>
    private bool IsHealthy =>
        cluster.State.Snapshot.Members.All(member => member.Up)
        && !cluster.State.Snapshot.Disks.Disks.Any(disk =>
            disk.State is DiskState.Broken or DiskState.Repairing or DiskState.Dropping
        );

    private bool CanSkip(SwitchRecord entry) =>
        cluster.State.Snapshot.LinearizableReadUp is true
        && IsConfirmed(entry)
        && cluster.Clock.Now - cluster.State.Snapshot.Scheduler.ReadAt
            <= cluster.State.Snapshot.Settings.TaskInterval * 1.5
        && cluster.Clock.Now - entry.AnsweredAt < TaskSwitches.RereadAfter;

    /// <summary>Reads the task switches, falling back to the next member for keys that fail. Each read costs a quorum
    /// round trip, so switches that the scheduler confirms are read only every few minutes. The remaining reads double
    /// as the quorum check.</summary>
    /// <returns>False if no member could be queried.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        _skipped = IsHealthy ? [.. cluster.State.Snapshot.Switches.Where(CanSkip).Select(entry => entry.Key)] : [];
        var outcomes = new ConcurrentDictionary<string, Outcome>(StringComparer.Ordinal);
        var queried = new HashSet<int>();
        var snapshot = cluster.State.Snapshot;
        var unset = snapshot
            .Switches.Where(entry =>
                TaskSwitches.IsKnownUnset(entry, snapshot.Scheduler, cluster.Clock.Now)
                && !cluster.State.Analysis.Memory.Conditions.Any(past => past.Condition.Subject.Task == entry.Key)
            )
            .Select(entry => entry.Key);
        IReadOnlyCollection<string> remaining = [.. TaskSwitches.Keys.Except(_skipped).Except(unset)];
        // Always read at least one key, to check the quorum.
        remaining = remaining.Count > 0 ? remaining : [_skipped.FirstOrDefault(TaskSwitches.Keys[0])];
        while (remaining.Count > 0 && MemberSelector.SelectNext(cluster.State.Analysis, queried.Contains) is { } member)
        {
            queried.Add(member);
            remaining = await CollectAsync(member, remaining, outcomes, ct);
        }
        cluster.State.Apply(before => before.ApplyQuorum(ReachedQuorum(outcomes.Values)));
        return !outcomes.IsEmpty;
    }

    /// <summary>Reads keys from one member in sequence, and starts a second sequence if the first is slow. A timeout
    /// ends a sequence, so a hung member costs one timeout.</summary>
    /// <returns>The keys to read from another member. Failed keys come last, so that they do not block the
    /// rest.</returns>
    private async Task<IReadOnlyCollection<string>> CollectAsync(
        int member,
        IEnumerable<string> keys,
        ConcurrentDictionary<string, Outcome> outcomes,
        CancellationToken ct
    )
    {
        var remaining = new ConcurrentQueue<string>(keys);
        var failed = new ConcurrentQueue<string>();
        var first = ReadAsync();
        if (!first.IsCompleted && cluster.State.Snapshot.LinearizableReadUp is not false)
        {
            await Task.WhenAny(first, cluster.Clock.DelayAsync(SecondReadDelay, ct));
        }
        await Task.WhenAll([first, .. Enumerable.Range(1, MemberSelector.ParallelReads - 1).Select(_ => ReadAsync())]);
        return [.. remaining, .. failed];

        async Task ReadAsync()
        {
            var timedOut = false;
            while (!timedOut && remaining.TryDequeue(out var key))
            {
                var answer = await cluster.AskAsync(
                    member,
                    Endpoint.Config,
                    client => client.GetSwitchAsync(key, ct),
                    (before, reading, at) => before.Apply(key, reading, at)
                );
                outcomes[key] = answer.Outcome;
                timedOut = answer.Outcome == Outcome.Timeout;
                if (!MemberSelector.IsFinal(cluster.State.Analysis, member, answer.Outcome))
                {
                    failed.Enqueue(key);
                }
            }
        }
    }

    /// <summary>True if any read reached a quorum; false if reads failed for lack of one or timed out; null if they
    /// were inconclusive, such as with a rejected token.</summary>
    private static bool? ReachedQuorum(ICollection<Outcome> outcomes) =>
        outcomes.Contains(Outcome.Ok) ? true
        : outcomes.Any(outcome => outcome is Outcome.ReadIndex or Outcome.NoLeader or Outcome.Timeout) ? false
        : null;
}
