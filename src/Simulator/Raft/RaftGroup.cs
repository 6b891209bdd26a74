namespace ClustermgrSimulator.Raft;

/// <summary>Simulates raft without passing messages: each change in connectivity schedules the outcome that raft would
/// reach, after the delays in <see cref="Timings"/>. Not thread-safe: guarded by the cluster's lock.</summary>
internal sealed class RaftGroup(Timings timings, RandomSource random, ManualClock clock, double writesPerSecond)
{
    /// <summary>The number of log entries that can be in flight to a follower that still counts as caught up.</summary>
    private const ulong MaxUnsent = 100;

    /// <summary>The baseline for log growth: the serving leader, its term, and a time with the log index at that
    /// time.</summary>
    private (Member? Leader, ulong? Term, DateTimeOffset Since, ulong Index) _growth;

    public List<Member> Members { get; } = [];

    public IEnumerable<Member> Voters => Members.Where(m => m.Listed && !m.Learner);

    /// <summary>The leader that has a quorum; null if there is none.</summary>
    public Member? ServingLeader =>
        Members.Where(m => m is { Role: Role.Leader, Alive: true }).MaxBy(m => m.Term) is { } leader
        && HasQuorum(leader)
            ? leader
            : null;

    private DateTimeOffset Now => clock.GetUtcNow();

    public Member? Find(ulong id) => Members.Find(m => m.Id == id);

    public bool HasQuorum(Member leader) => IsMajority(leader.Reaches);

    /// <summary>Installs the first leader, as if the cluster had been running for days.</summary>
    public void Begin(Member leader, ulong term, ulong index)
    {
        foreach (var member in Members)
        {
            member.Process = Process.Running;
            member.StartedAt = Now - TimeSpan.FromDays(9);
            (member.Term, member.Vote, member.Leader, member.LastIndex) = (term, leader.Id, leader.Id, index);
            leader.Peers[member.Id] = new Progress { Active = true };
        }
        leader.Role = Role.Leader;
        leader.Checking = clock.Schedule(random.NextDelay(timings.FirstCheck), () => CheckQuorum(leader));
        FollowServingLeader();
    }

    /// <summary>Advances the raft logs to the current time. They grow at a steady rate while a leader has a quorum, and
    /// replicate instantly. Call this before changing connectivity or reading state.</summary>
    public void AdvanceLog()
    {
        if (_growth.Leader is not { } leader)
        {
            return;
        }
        leader.LastIndex = _growth.Index + (ulong)((Now - _growth.Since).TotalSeconds * writesPerSecond);
        foreach (var member in Members.Where(m => m.Follows(leader) && Now >= m.SnapshotUntil))
        {
            member.LastIndex = leader.LastIndex;
            member.HeardAt = Now;
            if (leader.Peers.TryGetValue(member.Id, out var peer))
            {
                (peer.Match, peer.Next, peer.PendingSnapshot) = (member.AppliedIndex, member.AppliedIndex + 1, 0);
            }
        }
    }

    /// <summary>Commits one log entry. Returns false if no leader has a quorum.</summary>
    public bool Propose()
    {
        if (_growth.Leader is null)
        {
            return false;
        }
        _growth.Index++;
        AdvanceLog();
        return true;
    }

    /// <summary>Removes a member from the raft configuration. Its process keeps running and reports its last
    /// leader.</summary>
    public void Remove(Member member)
    {
        Propose();
        member.Listed = false;
        member.StopTimers();
        OnLinksChanged();
    }

    /// <summary>Schedules the members' reactions. Call this after each change in connectivity, processes or
    /// membership.</summary>
    public void OnLinksChanged()
    {
        // Removed members are skipped, because they receive no raft messages.
        foreach (var member in Members.Where(m => m is { Alive: true, Listed: true }))
        {
            var leader = FindLeader(member);
            if (leader is null)
            {
                LoseContact(member);
            }
            else if (member.Leader != leader.Id || member.Term != leader.Term)
            {
                member.Joining ??= clock.Schedule(random.NextDelay(timings.Rejoin), () => Join(member));
            }
            else if (member != leader)
            {
                KeepContact(member);
            }
        }
        foreach (var leader in Members.Where(m => m is { Role: Role.Leader, Alive: true }))
        {
            UpdatePeers(leader);
        }
        FollowServingLeader();
    }

    /// <summary>Lets a member whose process has finished booting take part in raft.</summary>
    public void Boot(Member member)
    {
        if (member.Process != Process.Booting)
        {
            return;
        }
        AdvanceLog();
        (member.Process, member.Role, member.Leader, member.ContactLostAt) = (Process.Joining, Role.Follower, 0, Now);
        ScheduleCampaign(member, timings.Campaign);
        OnLinksChanged();
    }

    /// <summary>Lets a member that resumes from a hang process the raft messages that it missed.</summary>
    public void CatchUp(Member member)
    {
        member.Joining?.Dispose();
        Join(member);
        if (member is { Role: Role.Leader, Alive: true })
        {
            member.Checking = clock.Schedule(timings.CheckQuorum, () => CheckQuorum(member));
        }
        else if (member.Leader == 0 || member.ContactLostAt is not null)
        {
            ScheduleCampaign(member, timings.Campaign);
        }
    }

    /// <summary>Starts a leadership transfer. Does nothing if the target is a learner or the leader, or without a
    /// leader.</summary>
    public void Transfer(Member target)
    {
        if (ServingLeader is not { } leader || target.Learner || leader == target)
        {
            return;
        }
        leader.Transferee = target.Id;
        if (target.Follows(leader))
        {
            clock.Schedule(random.NextDelay(timings.Transfer), HandOver);
        }
        clock.Schedule(timings.CheckQuorum, () =>
        {
            if (leader.Transferee == target.Id)
            {
                leader.Transferee = 0; // raft aborts a transfer after one election timeout
            }
        });

        void HandOver()
        {
            if (leader.Transferee != target.Id || !target.Follows(leader))
            {
                return;
            }
            // A lagging target must catch up before it can take over, so try again later.
            if (target.LastIndex + MaxUnsent < leader.LastIndex)
            {
                clock.Schedule(timings.Transfer.Max, HandOver);
                return;
            }
            Elect(target, planned: true);
        }
    }

    private bool IsMajority(Func<Member, bool> voters) => Voters.Count(voters) > Voters.Count() / 2;

    /// <summary>Finds the leader with the highest term that the member can reach, which may be the member
    /// itself.</summary>
    private Member? FindLeader(Member member) =>
        Members
            .Where(m => m.Role == Role.Leader && m.Reaches(member) && m.Term >= member.Term && member.Listed)
            .MaxBy(m => m.Term);

    private static void KeepContact(Member member)
    {
        member.ContactLostAt = null;
        if (member.Role == Role.Follower)
        {
            member.Campaigning?.Dispose();
        }
    }

    private void LoseContact(Member member)
    {
        if (member.ContactLostAt is null)
        {
            member.ContactLostAt = Now;
            ScheduleCampaign(member, timings.GiveUp);
        }
    }

    private void Join(Member member)
    {
        member.Joining = null;
        AdvanceLog();
        if (FindLeader(member) is { } leader && leader != member)
        {
            Follow(member, leader, member.Term == leader.Term ? member.Vote : 0);
            OnLinksChanged();
        }
    }

    private void Follow(Member member, Member leader, ulong vote)
    {
        member.StopTimers();
        (member.Role, member.Term, member.Vote, member.Leader) = (Role.Follower, leader.Term, vote, leader.Id);
        member.ContactLostAt = null;
        member.Transferee = 0;
        if (!leader.Peers.TryGetValue(member.Id, out var peer))
        {
            leader.Peers[member.Id] = peer = new Progress();
        }
        if (member.Process == Process.Joining)
        {
            member.Process = Process.Running;
        }
        if (member.LastIndex == 0 && leader.LastIndex > 0)
        {
            var installed = random.NextDelay(timings.Snapshot);
            member.SnapshotUntil = Now + installed;
            peer.PendingSnapshot = leader.LastIndex;
            clock.Schedule(installed, AdvanceLog);
        }
        peer.Answer(Now);
    }

    /// <summary>Resets the baseline for log growth if the serving leader or its term has changed.</summary>
    private void FollowServingLeader()
    {
        var leader = ServingLeader;
        if (leader != _growth.Leader || leader?.Term != _growth.Term)
        {
            _growth = (leader, leader?.Term, Now, leader?.LastIndex ?? 0);
        }
        AdvanceLog();
    }

    private void ScheduleCampaign(Member member, Delay after)
    {
        member.Campaigning?.Dispose();
        if (member is { Learner: false, Listed: true })
        {
            member.Campaigning = clock.Schedule(random.NextDelay(after), () => Campaign(member));
        }
    }

    private void Campaign(Member member)
    {
        var follows = member.Leader != 0 && member.ContactLostAt is null;
        if (!member.Alive || !member.Listed || member.Role == Role.Leader || follows)
        {
            return;
        }
        AdvanceLog();
        member.Role = Role.PreCandidate;
        member.Leader = 0;
        if (!MayWin(member))
        {
            ScheduleCampaign(member, timings.Campaign);
            return;
        }
        member.Campaigning = clock.Schedule(random.NextDelay(timings.Election), () =>
        {
            if (member is { Alive: true, Role: Role.PreCandidate } && MayWin(member))
            {
                Elect(member, planned: false);
            }
        });
    }

    /// <summary>Simulates raft's PreVote: voters with recent leader contact refuse, so that the term does not rise
    /// needlessly.</summary>
    private bool MayWin(Member candidate) =>
        IsMajority(v =>
            candidate.Reaches(v)
            && v.LastIndex <= candidate.LastIndex
            && (v == candidate || v.Leader == 0 || Now - v.ContactLostAt >= timings.Lease)
        );

    private void Elect(Member winner, bool planned)
    {
        AdvanceLog();
        var before = winner.LastIndex;
        winner.StopTimers();
        winner.Term = Voters.Where(winner.Reaches).Max(v => v.Term) + 1;
        (winner.Role, winner.Vote, winner.Leader) = (Role.Leader, winner.Id, winner.Id);
        winner.LastIndex = before + 1;
        (winner.ContactLostAt, winner.Process, winner.Transferee) = (null, Process.Running, 0);
        winner.ElectedAt = Now;
        winner.ReadsFrom = planned ? Now : Now + random.NextDelay(timings.LeaderReads);
        winner.Peers.Clear();
        foreach (var member in Members.Where(m => m.Listed))
        {
            // A new leader reports itself as inactive until its first quorum check sets the flag.
            winner.Peers[member.Id] = new Progress { Probing = !winner.Reaches(member), Next = before + 1 };
            if (member != winner && winner.Reaches(member))
            {
                Follow(member, winner, member.Learner ? 0 : winner.Id);
                member.ReadsFrom = planned ? Now : Now + random.NextDelay(timings.FollowerReads);
            }
        }
        winner.Checking = clock.Schedule(timings.CheckQuorum, () => CheckQuorum(winner));
        OnLinksChanged();
    }

    /// <summary>Simulates raft's CheckQuorum: once per election timeout, the leader steps down unless a majority has
    /// responded, and resets the active flags. So the flags flicker, and a leader can outlast its quorum by two
    /// periods.</summary>
    private void CheckQuorum(Member leader)
    {
        if (leader is not { Role: Role.Leader, Alive: true })
        {
            return;
        }
        AdvanceLog();
        if (!IsMajority(v => v == leader || (leader.Peers.TryGetValue(v.Id, out var peer) && peer.Active)))
        {
            (leader.Role, leader.Leader, leader.ContactLostAt, leader.Transferee) = (Role.Follower, 0, Now, 0);
            ScheduleCampaign(leader, timings.Campaign);
            OnLinksChanged();
            return;
        }
        foreach (var (id, peer) in leader.Peers)
        {
            peer.Active = Find(id) is { } member && (member == leader || member.Follows(leader));
            if (peer.Active && id != leader.Id)
            {
                peer.ActiveFrom = Now + random.NextDelay(timings.HeartbeatAnswer);
            }
        }
        leader.Checking = clock.Schedule(timings.CheckQuorum, () => CheckQuorum(leader));
    }

    /// <summary>Synchronizes the leader's peers with the membership, and resumes replication to peers that are
    /// back.</summary>
    private void UpdatePeers(Member leader)
    {
        foreach (var gone in leader.Peers.Keys.Where(id => Find(id) is not { Listed: true }).ToArray())
        {
            leader.Peers.Remove(gone);
        }
        foreach (var member in Members.Where(m => m.Listed))
        {
            if (!leader.Peers.TryGetValue(member.Id, out var peer))
            {
                // A new peer counts as active until the next quorum check, and is probed until it first responds.
                leader.Peers[member.Id] = new Progress
                {
                    Active = true,
                    Probing = true,
                    Next = leader.LastIndex + 1,
                };
            }
            else if (member != leader && member.Follows(leader) && !peer.Active)
            {
                peer.Answer(Now);
            }
        }
    }
}
