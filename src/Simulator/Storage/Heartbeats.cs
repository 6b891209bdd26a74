namespace ClustermgrSimulator.Storage;

/// <summary>
/// The heartbeats of blobnodes, proxies and schedulers. Each is sent to one member, over a connection that is kept: a
/// member that is cut off loses it, and one that hangs keeps it until its process ends or goes on. If its machine has
/// vanished, the sender gives up after minutes. Until then nobody else hears the sender. Not thread-safe: the cluster's
/// gate guards it.
/// </summary>
internal sealed class Heartbeats(SimulationState state)
{
    private const ulong ChoiceStream = 6,
        PatienceStream = 7;

    /// <summary>A member that is asked at all has received one by then.</summary>
    private const int MaxBeats = 1000;

    /// <summary>By URL of the sender: who keeps its heartbeat, from when, which may still be to come, and until
    /// when.</summary>
    private readonly Dictionary<string, (Member By, DateTimeOffset Since, DateTimeOffset Until)> _kept = new(
        StringComparer.Ordinal
    );

    private TimeSpan Interval => state.Options.Timings.HeartbeatInterval;

    /// <summary>Since when its last heartbeat has waited for an answer; null while none does.</summary>
    public DateTimeOffset? GetWaitingSince(string sender) =>
        _kept.TryGetValue(sender, out var kept) && kept.Since <= state.Now && kept.Until > state.Now
            ? kept.Since
            : null;

    /// <summary>Call it when a member begins to keep what it receives.</summary>
    public void KeepFrom(Member member)
    {
        foreach (var host in state.Inventory.Blobnodes)
        {
            Keep(host.Url, member, host.GetNextHeartbeat(state.Now, Interval));
        }
        foreach (var service in state.Services.FindAll(service => service.Name is "PROXY" or "SCHEDULER"))
        {
            Keep(service.Host, member, state.Now);
        }
    }

    /// <summary>Call it when the member has answered, or its connections are closed: then all senders are heard at
    /// once.</summary>
    public void Release(Member member)
    {
        foreach (var (sender, kept) in _kept.Where(one => one.Value.By == member).ToList())
        {
            if (kept.Since <= state.Now && state.Inventory.Blobnodes.Find(host => host.Url == sender) is { } host)
            {
                host.LastHeartbeat = state.Now;
            }
            _kept.Remove(sender);
        }
        KeepAgain();
    }

    /// <summary>Call it when the process of a sender has started.</summary>
    public void Begin(string sender)
    {
        _kept.Remove(sender);
        KeepAgain();
    }

    /// <summary>Whether a member has heard nothing of the disk for too long.</summary>
    public bool IsExpired(Disk disk, Member member) =>
        IsExpired(disk.Host, member) || state.Now - disk.UnmountedAt > state.Options.Timings.HeartbeatExpiry;

    public bool IsExpired(Blobnode host, Member member)
    {
        var until =
            GetWaitingSince(host.Url) is { } waiting && waiting <= member.HeardAt
                ? waiting - TimeSpan.FromTicks(1)
                : member.HeardAt;
        var heard = host.GetLastHeartbeatBefore(until, Interval);
        while (IsLost(host, heard))
        {
            heard -= Interval;
        }

        var since = heard > member.StartedAt ? heard : member.StartedAt;
        return state.Now + member.ClockSkew - since > state.Options.Timings.HeartbeatExpiry;
    }

    private void KeepAgain() => state.Raft.Members.FindAll(Blocks).ForEach(KeepFrom);

    private static bool Blocks(Member member) => member.Hung || (member.Faults.BlocksHeartbeats && member.Listening);

    /// <param name="first">The first heartbeat that it may keep.</param>
    private void Keep(string sender, Member member, DateTimeOffset first)
    {
        // To a machine that has vanished no new connection is opened: only what was sent on an old one waits.
        var beats = Enumerable.Range(0, Blocks(member) ? MaxBeats : 1).Select(beat => first + (beat * Interval));
        foreach (var since in beats.Where(beat => Choose(sender, beat) == member).Take(1))
        {
            if (!_kept.TryGetValue(sender, out var kept) || since < kept.Since || kept.Until <= state.Now)
            {
                var patience = state.CreateRandom(PatienceStream, (ulong)GetNumber(sender));
                _kept[sender] = (
                    member,
                    since,
                    Blocks(member)
                        ? DateTimeOffset.MaxValue
                        : since + patience.NextDelay(state.Options.Timings.GiveUpSending)
                );
            }
        }
    }

    /// <summary>Whether the member that it was sent to was cut off.</summary>
    private bool IsLost(Blobnode host, DateTimeOffset heartbeat) =>
        state.Raft.Members.Exists(member => member.IsolatedAt is not null)
        && Choose(host.Url, heartbeat)?.IsolatedAt <= heartbeat;

    private Member? Choose(string sender, DateTimeOffset heartbeat)
    {
        var asked = state.Raft.Members.FindAll(member => member is { Listed: true, Listening: true });
        var choice = state.CreateRandom(
            ChoiceStream,
            (ulong)(heartbeat.Ticks / TimeSpan.TicksPerSecond * 1_000_003) + (ulong)GetNumber(sender)
        );
        return asked.Count > 0 ? asked[choice.NextInt(asked.Count)] : null;
    }

    private int GetNumber(string sender) =>
        state.Inventory.Blobnodes.FindIndex(host => host.Url == sender) is >= 0 and var index
            ? index
            : state.Inventory.Blobnodes.Count + state.Services.FindIndex(service => service.Host == sender);
}
