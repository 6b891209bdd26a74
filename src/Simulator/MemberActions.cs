namespace ClustermgrSimulator;

/// <summary>The faults and changes that a test can apply to a simulated cluster's members.</summary>
public static class MemberActions
{
    extension(SimulatedCluster cluster)
    {
        /// <summary>Simulates kill -9: open connections are reset and new ones are refused.</summary>
        public void Kill(ulong member) => cluster.UpdateLinks(member, m =>
            {
                End(m);
                cluster.State.Heartbeats.Release(m);
            });

        /// <summary>Simulates a power loss of the member's host: connections stay open, and all packets are
        /// dropped.</summary>
        public void Vanish(ulong member) => cluster.UpdateLinks(member, m =>
            {
                m.Hung = false;
                cluster.State.Heartbeats.BlockAt(m);
                End(m);
                m.Vanished = true;
            });

        /// <summary>Starts a stopped member. The member opens its HTTP port only once it knows a leader.</summary>
        public void Start(ulong member) => cluster.UpdateLinks(member, m =>
            {
                if (m.Process != Process.Stopped)
                {
                    return;
                }
                (m.Process, m.StartedAt, m.Vanished) = (Process.Booting, cluster.State.Now, false);
                cluster.State.Heartbeats.Release(m);
                cluster.State.Clock.Schedule(cluster.Latency.NextDelay(cluster.Options.Timings.Boot), () =>
                {
                    cluster.State.Raft.Boot(m);
                    cluster.State.Refresh(m);
                });
            });

        /// <summary>Simulates SIGSTOP: the member accepts connections but never responds, which also blocks
        /// heartbeats.</summary>
        public void Hang(ulong member) => cluster.UpdateLinks(member, m =>
            {
                m.Hung = true;
                cluster.State.Heartbeats.BlockAt(m);
            });

        /// <summary>Simulates SIGCONT: the member responds to the requests that arrived while it was hung.</summary>
        public void Resume(ulong member) => cluster.UpdateLinks(member, m =>
            {
                if (!m.Hung)
                {
                    return;
                }
                // The overdue refresh runs before any heartbeat is processed, so disks look expired until the next one.
                if (m.RefreshDue)
                {
                    cluster.State.Refresh(m);
                }
                (m.Hung, m.ResumedAt) = (false, cluster.State.Now);
                cluster.State.Heartbeats.Release(m);
                cluster.State.Raft.CatchUp(m);
            });

        /// <summary>Partitions the member from the other members. The exporter can still reach it.</summary>
        public void Isolate(ulong member) => cluster.UpdateLinks(member, m => m.IsolatedAt ??= cluster.State.Now);

        public void Heal(ulong member) =>
            cluster.UpdateLinks(member, m => (m.IsolatedAt, m.ApartFrom, m.IsUnplugged) = (null, null, false));

        public void SetFaults(ulong member, MemberFaults faults) => cluster.UpdateMember(member, m =>
            {
                var before = m.Faults;
                m.Faults = faults;
                if (faults.BlocksHeartbeats)
                {
                    cluster.State.Heartbeats.BlockAt(m);
                }
                else if (before.BlocksHeartbeats && !m.Hung)
                {
                    cluster.State.Heartbeats.Release(m);
                }
            });

        public void TransferLeadership(ulong target) => cluster.UpdateMember(target, cluster.State.Raft.Transfer);

        /// <summary>Adds a member to the raft configuration without starting its process.</summary>
        public void AddMember(ulong id, string httpHost, string raftHost, bool learner) =>
            cluster.Update(() => cluster.State.Add(id, httpHost, raftHost, learner));

        /// <summary>Adds a learner without starting its process, and returns its node id.</summary>
        public ulong AddLearner()
        {
            var id = cluster.Members.Max(member => member.Id) + 1;
            var host = Member.IsLocal(cluster.Members[0].HttpHost) ? "127.0.0.1" : $"10.0.0.{id}";
            cluster.AddMember(id, $"{host}:9998", $"{host}:10110", learner: true);
            return id;
        }

        internal void UpdateLinks(ulong member, Action<Member> change) => cluster.UpdateMember(member, m =>
            {
                change(m);
                cluster.State.Raft.OnLinksChanged();
            });

        internal void UpdateMember(ulong member, Action<Member> update) =>
            cluster.Update(() =>
                update(
                    cluster.State.Raft.Find(member)
                        ?? throw new ArgumentException($"No member has the node id {member}.", nameof(member))
                )
            );
    }

    private static void End(Member member)
    {
        member.StopTimers();
        (member.Process, member.Hung, member.Role, member.Leader) = (Process.Stopped, false, Role.Follower, 0);
    }
}
