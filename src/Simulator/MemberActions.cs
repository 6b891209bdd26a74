namespace ClustermgrSimulator;

/// <summary>What can happen to the members of a cluster.</summary>
public static class MemberActions
{
    /// <summary>kill −9: connections reset, then refused.</summary>
    public static void Kill(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(
            member,
            m =>
            {
                End(m);
                cluster.State.Heartbeats.Release(m);
            }
        );

    /// <summary>Its machine loses power: connections stay open, and no packet comes back.</summary>
    public static void Vanish(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(
            member,
            m =>
            {
                m.Hung = false;
                cluster.State.Heartbeats.KeepFrom(m);
                End(m);
                m.Vanished = true;
            }
        );

    private static void End(Member member)
    {
        member.StopTimers();
        (member.Process, member.Hung, member.Role, member.Leader) = (Process.Stopped, false, Role.Follower, 0);
    }

    /// <summary>Starts the process of a stopped member. It listens once it knows a leader.</summary>
    public static void Start(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(
            member,
            m =>
            {
                if (m.Process != Process.Stopped)
                {
                    return;
                }
                (m.Process, m.StartedAt, m.Vanished) = (Process.Booting, cluster.State.Now, false);
                cluster.State.Heartbeats.Release(m);
                cluster.State.Clock.Schedule(
                    cluster.Latency.NextDelay(cluster.Options.Timings.Boot),
                    () =>
                    {
                        cluster.State.Raft.Boot(m);
                        cluster.State.Refresh(m);
                    }
                );
            }
        );

    /// <summary>SIGSTOP: connections open, nothing answers. Heartbeats that are sent to it wait.</summary>
    public static void Hang(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(
            member,
            m =>
            {
                m.Hung = true;
                cluster.State.Heartbeats.KeepFrom(m);
            }
        );

    /// <summary>SIGCONT: what was asked meanwhile is answered.</summary>
    public static void Resume(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(
            member,
            m =>
            {
                if (!m.Hung)
                {
                    return;
                }
                // Its refresh timer is overdue and fires before a heartbeat is taken in: until the next, disks look
                // expired.
                if (m.RefreshDue)
                {
                    cluster.State.Refresh(m);
                }
                (m.Hung, m.ResumedAt) = (false, cluster.State.Now);
                cluster.State.Heartbeats.Release(m);
                cluster.State.Raft.CatchUp(m);
            }
        );

    /// <summary>Cuts it off from the other members; it still answers us.</summary>
    public static void Isolate(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(member, m => m.IsolatedAt ??= cluster.State.Now);

    public static void Heal(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateLinks(member, m => m.IsolatedAt = null);

    /// <summary>Whether packets of one member's machine reach another one's.</summary>
    public static bool AreConnected(this SimulatedCluster cluster, ulong one, ulong other) =>
        one == other
        || cluster.Update(() =>
            !cluster.State.Raft.Members.Exists(m => (m.Id == one || m.Id == other) && m.IsolatedAt is not null)
        );

    /// <summary>Sets the faults of its answers; <see cref="MemberFaults.None"/> to end them.</summary>
    public static void SetFaults(this SimulatedCluster cluster, ulong member, MemberFaults faults) =>
        cluster.UpdateMember(
            member,
            m =>
            {
                var before = m.Faults;
                m.Faults = faults;
                if (faults.BlocksHeartbeats)
                {
                    cluster.State.Heartbeats.KeepFrom(m);
                }
                else if (before.BlocksHeartbeats && !m.Hung)
                {
                    cluster.State.Heartbeats.Release(m);
                }
            }
        );

    public static void SetReadOnly(this SimulatedCluster cluster, ulong member, bool readOnly) =>
        cluster.UpdateMember(member, m => m.ReadOnly = readOnly);

    /// <summary>Sets its clock ahead of the others', or behind, which changes its view of heartbeats.</summary>
    public static void SkewClock(this SimulatedCluster cluster, ulong member, TimeSpan ahead) =>
        cluster.UpdateMember(member, m => m.ClockSkew = ahead);

    /// <summary>Holds its log so many entries behind the leader's.</summary>
    public static void Lag(this SimulatedCluster cluster, ulong member, ulong entries) =>
        cluster.UpdateMember(member, m => m.LagEntries = entries);

    /// <summary>Keeps so many committed entries from its state machine.</summary>
    public static void DelayApply(this SimulatedCluster cluster, ulong member, ulong entries) =>
        cluster.UpdateMember(member, m => m.ApplyBacklog = entries);

    /// <summary>As POST /leadership/transfer: asked for, not done when this returns.</summary>
    public static void TransferLeadership(this SimulatedCluster cluster, ulong target) =>
        cluster.UpdateMember(target, cluster.State.Raft.Transfer);

    /// <summary>Lists a member whose process does not run yet.</summary>
    public static void AddMember(
        this SimulatedCluster cluster,
        ulong id,
        string httpHost,
        string raftHost,
        bool learner
    ) => cluster.Update(() => cluster.State.Add(id, httpHost, raftHost, learner));

    /// <summary>Lists a learner whose process does not run yet, under the next id.</summary>
    /// <returns>Its id.</returns>
    public static ulong AddLearner(this SimulatedCluster cluster)
    {
        var id = cluster.Members.Max(member => member.Id) + 1;
        var host = Member.IsLocal(cluster.Members[0].HttpHost) ? "127.0.0.1" : $"10.0.0.{id}";
        cluster.AddMember(id, $"{host}:9998", $"{host}:10110", learner: true);
        return id;
    }

    /// <summary>Gives it another host under the same id, as removing and adding it again does.</summary>
    public static void Move(this SimulatedCluster cluster, ulong member, string host) =>
        cluster.UpdateMember(member, moved => (moved.HttpHost, moved.RaftHost) = ($"{host}:9998", $"{host}:10110"));

    /// <summary>Removes it from the list; its process goes on and keeps its last leader.</summary>
    public static void RemoveMember(this SimulatedCluster cluster, ulong member) =>
        cluster.UpdateMember(member, cluster.State.Raft.Remove);

    private static void UpdateLinks(this SimulatedCluster cluster, ulong member, Action<Member> change) =>
        cluster.UpdateMember(
            member,
            m =>
            {
                change(m);
                cluster.State.Raft.OnLinksChanged();
            }
        );

    internal static void UpdateMember(this SimulatedCluster cluster, ulong member, Action<Member> update) =>
        cluster.Update(() =>
            update(
                cluster.State.Raft.Find(member)
                    ?? throw new ArgumentException($"No member has the node id {member}.", nameof(member))
            )
        );
}
