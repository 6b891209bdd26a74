namespace ClustermgrSimulator.Storage;

/// <summary>Simulates the heartbeats of blobnodes, proxies and schedulers. Each heartbeat goes to one member over a
/// persistent connection. A partitioned member loses it. A hung member blocks it until the member exits or resumes, and
/// an unreachable host blocks it for minutes. A blocked sender sends no other heartbeats. Not thread-safe: guarded by
/// the cluster's lock.</summary>
internal sealed class Heartbeats(SimulationState state)
{
    private const ulong ChoiceStream = 6,
        TimeoutStream = 7;

    /// <summary>How many future heartbeats are searched for the first one that goes to a given member.</summary>
    private const int MaxBeats = 1000;

    /// <summary>Blocked heartbeats by sender URL: the blocking member, and the start (possibly in the future) and
    /// end.</summary>
    private readonly Dictionary<string, (Member By, DateTimeOffset Since, DateTimeOffset Until)> _blocked = new(
        StringComparer.Ordinal
    );

    private TimeSpan Interval => state.Options.Timings.HeartbeatInterval;

    /// <summary>Returns since when the sender's heartbeat has been blocked; null if it is not blocked.</summary>
    public DateTimeOffset? GetWaitingSince(string sender) =>
        _blocked.TryGetValue(sender, out var blocked) && blocked.Since <= state.Now && blocked.Until > state.Now
            ? blocked.Since
            : null;

    /// <summary>Starts to block the heartbeats that go to the member. Call this when the member stops
    /// responding.</summary>
    public void BlockAt(Member member)
    {
        foreach (var host in state.Inventory.Blobnodes)
        {
            Block(host.Url, member, host.GetNextHeartbeat(state.Now, Interval));
        }
        foreach (var service in state.Services.FindAll(service => service.Name is "PROXY" or "SCHEDULER"))
        {
            Block(service.Host, member, state.Now);
        }
    }

    /// <summary>Unblocks all senders that wait for the member. Call this when it responds again or its connections
    /// close.</summary>
    public void Release(Member member)
    {
        foreach (var (sender, blocked) in _blocked.Where(entry => entry.Value.By == member).ToList())
        {
            if (blocked.Since <= state.Now && state.Inventory.Blobnodes.Find(host => host.Url == sender) is { } host)
            {
                host.LastHeartbeat = state.Now;
            }
            _blocked.Remove(sender);
        }
        BlockAgain();
    }

    /// <summary>Clears a sender's blocked heartbeat. Call this when the sender's process restarts.</summary>
    public void Begin(string sender)
    {
        _blocked.Remove(sender);
        BlockAgain();
    }

    /// <summary>Whether the member considers the disk's heartbeat expired.</summary>
    public bool IsExpired(Disk disk, Member member) =>
        IsExpired(disk.Host, member)
        || state.Now - (disk.UnmountedAt ?? disk.OmittedAt ?? disk.Host.EmptyMount?.UnmountedAt)
            > state.Options.Timings.HeartbeatExpiry;

    public bool IsExpired(Blobnode host, Member member)
    {
        var until =
            GetWaitingSince(host.Url) is { } waiting && waiting <= member.HeardAt
                ? waiting - TimeSpan.FromTicks(1)
                : member.HeardAt;
        var received = host.GetLastHeartbeatBefore(until, Interval);
        while (IsLost(host, received))
        {
            received -= Interval;
        }

        var since = received > member.StartedAt ? received : member.StartedAt;
        return state.Now + member.ClockSkew - since > state.Options.Timings.HeartbeatExpiry;
    }

    private void BlockAgain() => state.Raft.Members.FindAll(Blocks).ForEach(BlockAt);

    private static bool Blocks(Member member) => member.Hung || (member.Faults.BlocksHeartbeats && member.Listening);

    /// <param name="first">The time of the sender's first heartbeat that the member could block.</param>
    private void Block(string sender, Member member, DateTimeOffset first)
    {
        // An unreachable host accepts no new connections, so it can block only the next heartbeat on an open one.
        var beats = Enumerable.Range(0, Blocks(member) ? MaxBeats : 1).Select(beat => first + (beat * Interval));
        foreach (var since in beats.Where(beat => Choose(sender, beat) == member).Take(1))
        {
            if (!_blocked.TryGetValue(sender, out var blocked) || since < blocked.Since || blocked.Until <= state.Now)
            {
                var random = state.CreateRandom(TimeoutStream, (ulong)GetNumber(sender));
                _blocked[sender] = (
                    member,
                    since,
                    Blocks(member)
                        ? DateTimeOffset.MaxValue
                        : since + random.NextDelay(state.Options.Timings.GiveUpSending)
                );
            }
        }
    }

    /// <summary>Whether the heartbeat was lost because it went to a partitioned member.</summary>
    private bool IsLost(Blobnode host, DateTimeOffset heartbeat) =>
        state.Raft.Members.Exists(member => member.IsolatedAt is not null)
        && Choose(host.Url, heartbeat)?.IsolatedAt <= heartbeat;

    private Member? Choose(string sender, DateTimeOffset heartbeat)
    {
        var candidates = state.Raft.Members.FindAll(member =>
            member is { Listed: true, Listening: true, IsUnplugged: false }
        );
        var choice = state.CreateRandom(
            ChoiceStream,
            (ulong)(heartbeat.Ticks / TimeSpan.TicksPerSecond * 1_000_003) + (ulong)GetNumber(sender)
        );
        return candidates.Count > 0 ? candidates[choice.NextInt(candidates.Count)] : null;
    }

    private int GetNumber(string sender) =>
        state.Inventory.Blobnodes.FindIndex(host => host.Url == sender) is >= 0 and var index
            ? index
            : state.Inventory.Blobnodes.Count + state.Services.FindIndex(service => service.Host == sender);
}
