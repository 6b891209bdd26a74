namespace Clustermgr.Analysis;

/// <summary>The members' answers combined into one judgement. Unknown values are null or absent.</summary>
public sealed record ClusterAnalysis
{
    public required ClusterSnapshot Snapshot { get; init; }

    /// <summary>The member whose own, fresh answer says that it leads, in the highest term that any fresh answer
    /// names; null when there is none.</summary>
    public MemberRecord? Leader { get; init; }

    /// <summary>The leader's list, by ascending id; empty without a leader.</summary>
    public ImmutableArray<PeerView> Peers { get; init; } = [];

    /// <summary>Members in the leader's list, learners included.</summary>
    public int? MemberCount { get; init; }

    public int? Voters { get; init; }

    public int? Quorum { get; init; }

    /// <inheritdoc cref="Analysis.Quorum.GetMargin"/>
    public int? QuorumMargin { get; init; }

    /// <summary>Number of distinct leaders that answering members name in the highest term: 0 for none, 2 or more for a
    /// broken raft. Null in sidecar mode.</summary>
    public int? Leaders { get; init; }

    /// <summary>Node id of the leader that answering members name in the highest term, whether or not it answers
    /// itself: 0 for none, null when no member answers. Followers name a dead leader for 10 to 20 s.</summary>
    public ulong? NamedLeader { get; init; }

    /// <summary>One value per configured member, in configured order; null when unknown.</summary>
    public ImmutableArray<bool?> SafeToRestart { get; init; } = [];

    /// <summary>Members that hang or have vanished: one value per configured member, in configured order; null for all
    /// others.</summary>
    public ImmutableArray<Unresponsiveness?> Unresponsive { get; init; } = [];

    /// <summary>What a client would do that asks a member: one value per configured member, in configured order; null
    /// when unknown.</summary>
    public ImmutableArray<ClientWrites?> WritesByMember { get; init; } = [];

    /// <summary>Whether clients can write; null when unknown.</summary>
    public ClientAnswer? Writes { get; init; }

    /// <summary>Whether clients can read; null when unknown.</summary>
    public ClientAnswer? Reads { get; init; }

    /// <summary>Whether they can write, whatever canaries have tried.</summary>
    public ClientAnswer? ConcludedWrites { get; init; }

    public VolumeRisk Risk => field ??= VolumeRisk.Find(Snapshot);

    /// <inheritdoc cref="VolumeRisk.Describe"/>
    public Message? RiskText => Risk.Describe(Snapshot.Disks.Disks.Any(disk => disk.State == DiskState.Repairing));

    private ImmutableArray<Condition> _conditions;

    /// <summary>What may be wrong, each decided here and nowhere else.</summary>
    public ImmutableArray<Condition> Conditions =>
        _conditions.IsDefault ? _conditions = ConditionFinder.Find(this) : _conditions;

    public IEnumerable<Condition> Holding => Conditions.Where(one => one.Holds);

    /// <summary>What held at the end of the previous round of polls, as <see cref="ConditionTracker"/> recorded
    /// it.</summary>
    public ImmutableArray<PastCondition> History { get; private init; } = [];

    /// <summary>What held, and is unknown now.</summary>
    public IEnumerable<PastCondition> NoLongerKnown =>
        History.Where(past => GetState(past.Condition) == ConditionState.Unknown);

    /// <summary>The state of a condition now; null if only a rule decides it.</summary>
    public ConditionState? GetState(Condition condition) =>
        (
            Conditions.FirstOrDefault(condition.IsSameAs)
            ?? Conditions.FirstOrDefault(one => one.Kind == condition.Kind && one.Subject == Subject.Cluster)
        )?.State;

    /// <summary>Since when a condition holds, as far as this program has seen.</summary>
    public DateTimeOffset GetBegin(Condition condition) =>
        History.FirstOrDefault(past => past.Condition.IsSameAs(condition))?.Began ?? Snapshot.At;

    /// <summary>The same of a condition about the whole cluster.</summary>
    internal DateTimeOffset GetBegin(ConditionKind kind) => GetBegin(new Condition(kind, Subject.Cluster, default));

    /// <param name="subject">Null for any.</param>
    public bool Holds(ConditionKind kind, Subject? subject = null) =>
        FindHolding(kind).Any(one => subject is null || one.Subject == subject);

    internal IEnumerable<Condition> FindHolding(ConditionKind kind) =>
        Conditions.Where(one => one.Holds && one.Kind == kind);

    /// <summary>Names of the members that run apart from a leader that answers.</summary>
    internal ImmutableArray<string> Partitioned { get; private init; } = [];

    /// <summary>Whether members count live disks as silent, because they have not computed their figures
    /// since.</summary>
    internal bool AreHostsBack { get; private init; }

    /// <summary>Whether the live blobnodes were read before disks fell silent, or clients were turned away.</summary>
    public bool AreBlobnodesOutdated =>
        Snapshot.Services.Services.TryGetValue(ServiceRecord.Blobnode, out var blobnodes)
        && FindHolding(ConditionKind.DisksSilent)
            .Concat(FindHolding(ConditionKind.ClientsCannotWrite))
            .Any(condition => blobnodes.ReadAt < GetBegin(condition));

    /// <summary>Whether most clusters of this exporter fell silent together with this one.</summary>
    public bool IsExporterPartitioned
    {
        get;
        init => (field, _incidents) = (value, default);
    }

    private ImmutableArray<Incident> _incidents;

    /// <summary>What is broken, worst first.</summary>
    public ImmutableArray<Incident> Incidents =>
        _incidents.IsDefault ? _incidents = IncidentFinder.Find(this) : _incidents;

    /// <summary>Whether a condition that would show this cause cannot be decided at the moment.</summary>
    public bool CannotRuleOut(string cause) =>
        Conditions.Any(condition =>
            condition.State == ConditionState.Unknown
            && Causes.All.Any(row => row.Name == cause && row.Explains.Contains(condition.Kind))
        );

    /// <summary>What a condition follows from; null if no cause explains it.</summary>
    public Incident? FindIncident(Condition? condition) =>
        condition is null ? null : Incidents.FirstOrDefault(incident => incident.Explains(condition));

    /// <summary>The text of a condition that holds. It begins with what is broken, and what to do about it.</summary>
    public string Describe(Condition condition) =>
        FindIncident(condition) is { Fault: not null } incident
            ? incident.Describe(condition.Text)
            : Incident.Shorten(condition.Text);

    /// <summary>The analysis of all members, if this is of one alone.</summary>
    public ClusterAnalysis? Whole { get; private init; }

    /// <summary>What a scrape shows. An exporter beside a member shows that member alone, and rules add up what several
    /// exporters know: where the network is split, each of them takes the members on the other side for dead.</summary>
    public ClusterAnalysis Scraped =>
        Snapshot.Settings.Beside is { } own
            ? Create(
                Snapshot with
                {
                    Members = [Snapshot.Members.First(member => member.Name == own)],
                    Settings = Snapshot.Settings with { Sidecar = true, Beside = null },
                },
                [],
                Snapshot.MayBePartitioned ? null : this
            )
            : this;

    /// <summary>Analyses a snapshot. Pure: the same snapshot and history give the same facts.</summary>
    public static ClusterAnalysis FromSnapshot(
        ClusterSnapshot snapshot,
        ImmutableArray<PastCondition>? history = null
    ) => Create(snapshot, history ?? []);

    private static ClusterAnalysis Create(
        ClusterSnapshot snapshot,
        ImmutableArray<PastCondition> history,
        ClusterAnalysis? whole = null
    )
    {
        var leader = Leadership.FindLeader(snapshot);
        ImmutableArray<PeerView> peers = leader is null ? [] : PeerView.FromLeader(leader, snapshot);
        var claimed = Leadership.FindNamedLeaders(snapshot);
        // In sidecar mode a remembered list is not used: a leader that is not polled here may change it.
        var list = snapshot.Settings.Sidecar && peers.IsEmpty ? null : snapshot.LastVoters;
        int? quorum = list is null ? null : Analysis.Quorum.MajorityOf(list.Voters.Length);
        var answering = leader is { Up: true } ? leader : null;
        ImmutableArray<ClientWrites?> writes =
        [
            .. snapshot.Members.Select(member => ClientWrites.FromMember(snapshot, member, answering)),
        ];
        ImmutableArray<Unresponsiveness?> silences =
        [
            .. snapshot.Members.Select(member => UnresponsiveMembers.Judge(snapshot, leader, member)),
        ];
        ImmutableArray<string> partitioned =
        [
            .. snapshot
                .Members.Where(member => PeerView.IsPartitioned(snapshot, peers, member))
                .Select(one => one.Name),
        ];
        var areHostsBack =
            !snapshot.Hosts.GetOut(ServiceRecord.Blobnode).Any()
            && (
                snapshot.Members.Any(member =>
                    member.Reading?.Blobnodes?.Idcs.Any(idc => idc.Expired > idc.Silent) is true
                )
                || snapshot.Services.GetReturnedBlobnodes(snapshot.At).Count > 0
            );
        // If running hosts expire, a member that does not answer is at fault, even if it takes part in raft.
        var blocking = snapshot
            .Members.Zip(
                silences,
                (member, silence) =>
                    (
                        Member: member,
                        Silence: areHostsBack && member.Unresponsiveness == Unresponsiveness.Hangs
                            ? Unresponsiveness.Hangs
                            : silence
                    )
            )
            .Where(one => UnresponsiveMembers.BlocksHeartbeats(snapshot, one.Member, one.Silence))
            .ToLookup(one => one.Silence!.Value, one => one.Member.Name);

        var concluded = ClientAnswers.FromMembers(snapshot, writes)?.BecauseOf(blocking, partitioned, areHostsBack);
        return new ClusterAnalysis
        {
            Snapshot = snapshot,
            History = history,
            Whole = whole,
            Leader = leader,
            Peers = peers,
            MemberCount = list?.Voters.Length + list?.Learners.Length,
            Voters = list?.Voters.Length,
            Quorum = quorum,
            QuorumMargin = list is null ? null : Analysis.Quorum.GetMargin(snapshot, list, peers),
            Leaders = snapshot.Settings.Sidecar ? null : claimed?.Count,
            NamedLeader = claimed?.FirstOrDefault(),
            SafeToRestart =
            [
                .. snapshot.Members.Select(member =>
                    whole is null
                        ? Analysis.Quorum.IsSafeToRestart(snapshot, member, leader, peers)
                        : whole.SafeToRestart[whole.Snapshot.Members.IndexOf(member)]
                ),
            ],
            Unresponsive = silences,
            WritesByMember = writes,
            Partitioned = partitioned,
            AreHostsBack = areHostsBack,
            ConcludedWrites = concluded,
            Writes = ClientAnswers.Write(snapshot, concluded)?.BecauseOf(blocking, partitioned, areHostsBack),
            Reads = ClientAnswers.Read(snapshot),
        };
    }
}
