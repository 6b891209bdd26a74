namespace ClustermgrSimulator.Raft;

internal enum Role
{
    Follower,
    PreCandidate,
    Leader,
}

internal enum Process
{
    Stopped,

    /// <summary>The process has started, but does not take part in raft yet.</summary>
    Booting,

    /// <summary>The process takes part in raft, but does not serve HTTP until it knows a leader.</summary>
    Joining,

    Running,
}

/// <summary>The state of one simulated clustermgr member: its process, its network and its raft log.</summary>
internal sealed class Member(ulong id, string httpHost, string raftHost)
{
    private const int RaftPortOffset = 10110 - 9998;

    public ulong Id => id;
    public string HttpHost { get; set; } = httpHost;

    /// <summary>The member's raft address. On loopback it follows the HTTP address, so that two simulated clusters
    /// of one machine differ in it, as real ones do.</summary>
    public string RaftHost
    {
        get =>
            IsLocal(HttpHost) && !IsLocal(field) && IPEndPoint.Parse(HttpHost) is var http
                ? $"{http.Address}:{http.Port + RaftPortOffset}"
                : field;
        set;
    } = raftHost;

    public static bool IsLocal(string host) => host.StartsWith("127.", StringComparison.Ordinal);

    /// <summary>Whether the member is in the raft configuration. A removed member reports its last leader
    /// forever.</summary>
    public bool Listed { get; set; }

    public bool Learner { get; init; }
    public bool ReadOnly { get; set; }

    public Process Process { get; set; }
    public bool Hung { get; set; }

    /// <summary>Whether the member's host is powered off, so that connections time out instead of being
    /// refused.</summary>
    public bool Vanished { get; set; }

    /// <summary>When the member was partitioned from the other members; null while it is connected.</summary>
    public DateTimeOffset? IsolatedAt { get; set; }

    /// <summary>Whether the partition hides the member from blobnodes and access services too.</summary>
    public bool IsUnplugged { get; set; }

    /// <summary>Whether the access services have the member's address in their configuration.</summary>
    public bool IsKnownToClients { get; set; } = true;
    public DateTimeOffset StartedAt { get; set; }

    public Role Role { get; set; }
    public ulong Term { get; set; }
    public ulong Vote { get; set; }

    /// <summary>The node id of the leader that this member reports; 0 if it knows none.</summary>
    public ulong Leader { get; set; }

    /// <summary>The index of the last entry in the member's raft log, which the simulation treats as
    /// committed.</summary>
    public ulong LastIndex { get; set; }

    /// <summary>The injected replication lag: how many log entries the member stays behind the leader.</summary>
    public ulong LagEntries { get; set; }
    public ulong ApplyBacklog { get; set; }

    /// <summary>How many volumes the member's metadata lacks, although it has applied the whole log.</summary>
    public int MissingVolumes { get; set; }

    /// <summary>When the member lost contact with the leader; null while it is in contact.</summary>
    public DateTimeOffset? ContactLostAt { get; set; }

    /// <summary>The time up to which the member has replicated the log of a leader with a quorum.</summary>
    public DateTimeOffset HeardAt { get; set; }

    /// <summary>When the member last resumed from a hang (SIGCONT).</summary>
    public DateTimeOffset ResumedAt { get; set; }

    /// <summary>Whether a refresh of the space statistics became due while the member was hung or down.</summary>
    public bool RefreshDue { get; set; }

    /// <summary>The space statistics for /stat, as of the member's last refresh.</summary>
    public JsonObject Space { get; set; } = new();

    public MemberFaults Faults { get; set; } = MemberFaults.None;

    /// <summary>How far the member's clock is ahead of the simulation time.</summary>
    public TimeSpan ClockSkew { get; set; }

    public DateTimeOffset ElectedAt { get; set; }

    /// <summary>The time from which linearizable reads succeed after an election. On the leader, /stat waits for it
    /// too.</summary>
    public DateTimeOffset ReadsFrom { get; set; }

    public DateTimeOffset SnapshotUntil { get; set; }

    public ulong Transferee { get; set; }

    /// <summary>The leader's replication progress for each member, including itself, by node id.</summary>
    public Dictionary<ulong, Progress> Peers { get; } = [];

    public ITimer? Campaigning { get; set; }
    public ITimer? Checking { get; set; }
    public ITimer? Joining { get; set; }

    public bool Alive => Process is Process.Joining or Process.Running && !Hung;

    public bool Listening => Process == Process.Running;

    public ulong AppliedIndex => LastIndex - Math.Min(LagEntries, LastIndex);

    public bool Reaches(Member other) =>
        Alive
        && other.Alive
        && (this == other || (IsolatedAt is null && other.IsolatedAt is null && !IsApartFrom(other)));

    /// <summary>A member to which only the link from this one is cut.</summary>
    public ulong? ApartFrom { get; set; }

    public bool IsApartFrom(Member other) => ApartFrom == other.Id || other.ApartFrom == Id;

    /// <summary>Whether this member is the given leader, or is connected to it and follows it in the same
    /// term.</summary>
    public bool Follows(Member leader) => Listed && Leader == leader.Id && Term == leader.Term && Reaches(leader);

    public void StopTimers()
    {
        Campaigning?.Dispose();
        Checking?.Dispose();
        Joining?.Dispose();
        Joining = null;
    }
}

internal sealed class Progress
{
    /// <summary>Whether the peer is in raft's probe state: replication is paused until it responds.</summary>
    public bool Probing { get; set; }
    public bool Active { get; set; }

    /// <summary>When the peer shows as active again. Each quorum check clears the flag until the next heartbeat
    /// response.</summary>
    public DateTimeOffset ActiveFrom { get; set; }

    public ulong Match { get; set; }
    public ulong Next { get; set; }
    public ulong PendingSnapshot { get; set; }

    public void Answer(DateTimeOffset now) => (Active, ActiveFrom, Probing) = (true, now, false);
}
