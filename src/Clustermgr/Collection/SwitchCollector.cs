using System.Collections.Concurrent;

namespace Clustermgr.Collection;

public sealed class SwitchCollector(ClusterCollector cluster)
{
    /// <summary>A member that answers all its keys within this time needs no second connection, and a thousand second
    /// connections are 10 MiB.</summary>
    private static readonly TimeSpan SecondReadDelay = TimeSpan.FromMilliseconds(250);

    private ImmutableArray<string> _skipped = [];

    /// <summary>True when the scheduler no longer vouches for a key that the last round left out, so that its value may
    /// have changed.</summary>
    public bool HasUnconfirmed =>
        cluster.State.Snapshot.Switches.Any(entry => _skipped.Contains(entry.Key) && !IsConfirmed(entry));

    private bool IsConfirmed(SwitchRecord entry) => TaskSwitches.IsConfirmedBy(entry, cluster.State.Snapshot.Scheduler);

    /// <summary>True when every member answers and no disk is broken, repaired or dropped. Only then may a switched-off
    /// task be noticed some seconds later.</summary>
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

    /// <summary>Reads the switches. Keys that one member does not answer are read from the next member, unread keys
    /// first, so that a key that hangs does not block the others.</summary>
    /// <remarks>Keys that the scheduler vouches for are read again only every few minutes, since each read costs the
    /// cluster a quorum round. The other keys are read every time and show whether there is a quorum.</remarks>
    /// <returns>False when no member could be asked.</returns>
    public async Task<bool> CollectAsync(CancellationToken ct)
    {
        _skipped = IsHealthy ? [.. cluster.State.Snapshot.Switches.Where(CanSkip).Select(entry => entry.Key)] : [];
        var outcomes = new ConcurrentDictionary<string, Outcome>(StringComparer.Ordinal);
        var asked = new HashSet<int>();
        var snapshot = cluster.State.Snapshot;
        var unset = snapshot
            .Switches.Where(entry =>
                TaskSwitches.IsKnownUnset(entry, snapshot.Scheduler, cluster.Clock.Now)
                && !cluster.State.Analysis.Holding.Any(one => one.Subject.Task == entry.Key)
            )
            .Select(entry => entry.Key);
        IReadOnlyCollection<string> left = [.. TaskSwitches.Keys.Except(_skipped).Except(unset)];
        // One read at least shows whether there is a quorum.
        left = left.Count > 0 ? left : [_skipped.FirstOrDefault(TaskSwitches.Keys[0])];
        while (left.Count > 0 && MemberSelector.SelectNext(cluster.State.Analysis, asked.Contains) is { } member)
        {
            asked.Add(member);
            left = await CollectAsync(member, left, outcomes, ct);
        }
        cluster.State.Apply(before => before.ApplyQuorum(ReachedQuorum(outcomes.Values)));
        return !outcomes.IsEmpty;
    }

    /// <summary>
    /// Reads keys from one member, one after another, and two at once only when the first takes long. A timeout ends
    /// its series of reads, so a hung member costs one timeout.
    /// </summary>
    /// <returns>The keys to read from another member: the unread ones first, then those that failed.</returns>
    private async Task<IReadOnlyCollection<string>> CollectAsync(
        int member,
        IEnumerable<string> keys,
        ConcurrentDictionary<string, Outcome> outcomes,
        CancellationToken ct
    )
    {
        var left = new ConcurrentQueue<string>(keys);
        var failed = new ConcurrentQueue<string>();
        var first = ReadAsync();
        if (!first.IsCompleted && cluster.State.Snapshot.LinearizableReadUp is not false)
        {
            await Task.WhenAny(first, cluster.Clock.DelayAsync(SecondReadDelay, ct));
        }
        await Task.WhenAll([first, .. Enumerable.Range(1, MemberSelector.ParallelReads - 1).Select(_ => ReadAsync())]);
        return [.. left, .. failed];

        async Task ReadAsync()
        {
            var late = false;
            while (!late && left.TryDequeue(out var key))
            {
                var answer = await cluster.AskAsync(
                    member,
                    Endpoint.Config,
                    client => client.GetSwitchAsync(key, ct),
                    (before, reading, at) => before.Apply(key, reading, at)
                );
                outcomes[key] = answer.Outcome;
                late = answer.Outcome == Outcome.Timeout;
                if (!MemberSelector.IsFinal(cluster.State.Analysis, member, answer.Outcome))
                {
                    failed.Enqueue(key);
                }
            }
        }
    }

    /// <summary>True when some read reached a quorum, false when reads were denied or hung, null when they were
    /// inconclusive, such as a refused token.</summary>
    private static bool? ReachedQuorum(ICollection<Outcome> outcomes) =>
        outcomes.Contains(Outcome.Ok) ? true
        : outcomes.Any(outcome => outcome is Outcome.ReadIndex or Outcome.NoLeader or Outcome.Timeout) ? false
        : null;
}
