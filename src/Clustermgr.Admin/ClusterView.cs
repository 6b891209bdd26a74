using Clustermgr.Configuration;

namespace Clustermgr.Admin;

/// <summary>A view of one cluster for the admin verbs, read on demand with the same collectors as serve.</summary>
/// <param name="cluster">As configured.</param>
/// <param name="transport">Disposed with this.</param>
/// <param name="say">Receives a sentence when something takes long.</param>
public sealed class ClusterView(
    ClusterConfig cluster,
    ExporterConfig config,
    HttpMessageHandler transport,
    CollectorFactory collectors,
    TimeProvider time,
    Action<string> say
) : IDisposable
{
    /// <summary>Of a healthy peer too the leader says now and then that it does not hear it, for about a
    /// second.</summary>
    private static readonly TimeSpan Flicker = TimeSpan.FromSeconds(2);

    /// <summary>Two election timeouts, and a second.</summary>
    private static readonly TimeSpan NoticesWithin = TimeSpan.FromSeconds(21);

    /// <summary>The members that need no proof: those that are configured, or all once a sidecar's are found.</summary>
    private ClusterConfig _configured = cluster;

    /// <summary>The leader that was found although it is not configured, and its term.</summary>
    private (ulong Node, ulong Term)? _found;

    private DateTimeOffset _deathsNoticedAt;

    /// <exception cref="InvalidDataException">A certificate cannot be read.</exception>
    public ClusterView(ClusterConfig cluster, ExporterConfig config, AdminSession session)
        : this(
            cluster,
            config,
            session.CreateReadTransport(cluster),
            new(session.Time),
            session.Time,
            session.WriteError
        ) { }

    /// <summary>Whether a sidecar's peer counts as a member that is down if its presumed address does not answer,
    /// although the leader still hears it. A guard must assume so; a report must not, since it may be a
    /// firewall.</summary>
    public bool AssumesPeersDown { get; init; } = true;

    /// <summary>Asks a running exporter about the cluster; the result is null if none knows it.</summary>
    public Func<ClusterConfig, CancellationToken, Task<ExporterKnowledge?>> AskExporterAsync { get; init; } =
        (_, _) => Task.FromResult<ExporterKnowledge?>(null);

    /// <summary>The configured cluster, plus the leader when a member named one that is not configured, and a sidecar's
    /// peers.</summary>
    public ClusterConfig Cluster { get; private set; } = cluster;

    /// <summary>Reads from the members that the last look found.</summary>
    public ClusterCollector Collector { get; private set; } = collectors.CreateCollector(cluster, config, transport);

    public ClusterAnalysis Analysis => Collector.State.Analysis;

    /// <summary>Why the last look forbids writes, as a sentence; null when writes are allowed.</summary>
    public string? WriteRefusal { get; private set; }

    /// <summary>What the last look could not find, as sentences.</summary>
    public ImmutableArray<string> Missing { get; private set; } = [];

    /// <summary>Why the cluster could not be read; null when at least one member answers for itself.</summary>
    public string? UnreachableReason =>
        Analysis.Snapshot.Members.Any(member => member.Up)
            ? null
            : $"{Cluster.Name}: no member answers: "
                + $"{string.Join("; ", Analysis.Snapshot.Members.Select(member => $"{member.Name} {member.Detail}"))}";

    /// <summary>Reads /stat of every member that is known.</summary>
    public async Task<ClusterAnalysis> PollAsync(CancellationToken ct)
    {
        await ReadStatAsync(Collector, ct);
        return Analysis;
    }

    /// <summary>Reads /stat of every member, and of a leader that is named but not configured: only the leader's list
    /// says which members belong to the cluster.</summary>
    public async Task<ClusterAnalysis> RefreshAsync(CancellationToken ct)
    {
        await PollAsync(ct);
        WriteRefusal = null;
        // A leader that was found at an earlier look may have lost its place to another member or process since.
        if (!LeadsStill() && !LeaderLocator.IsStillProven(_configured, Cluster, Analysis.Snapshot))
        {
            Collector = await ReadAsync(_configured, ct);
            Cluster = _configured;
        }
        if (ReferenceEquals(Cluster, _configured))
        {
            await IncludeLeaderAsync(ct);
            if (_configured.Sidecar)
            {
                await (
                    Analysis.Leader is { Up: true, Reading.Raft: var leader }
                        ? IncludePeersAsync(leader, ct)
                        : IncludeMembersOfExporterAsync(ct)
                );
            }
        }
        if (ForeignMembers.DescribeDoubt(Analysis.Snapshot) is not null)
        {
            // The members may only spell the leader's address differently: a second look compares their commits.
            await Task.Delay(Flicker, time, ct);
            await PollAsync(ct);
        }
        WriteRefusal ??= QuorumGuard.DetectTwoClusters(Analysis);
        return Analysis;
    }

    /// <summary>Adds a leader that is named but not configured, and reads all again: a member's first answer may be the
    /// leader's, forwarded; polled beside the leader, the two are told apart.</summary>
    private async Task IncludeLeaderAsync(CancellationToken ct)
    {
        var found = await LeaderLocator.FindAsync(
            _configured,
            Analysis,
            leader => collectors.CreateClient(leader, _configured, config, transport),
            ct
        );
        (WriteRefusal, _found) = (found.WriteRefusal, null);
        if (found.Leader is { } leader)
        {
            var cluster = _configured with { Members = _configured.Members.Add(leader) };
            var collector = await ReadAsync(cluster, ct);
            if (LeaderLocator.IsStillProven(_configured, cluster, collector.State.Snapshot))
            {
                (Cluster, Collector) = (cluster, collector);
                var raft = Analysis.Snapshot.Members[^1].Reading!.Raft;
                _found = (raft.NodeId, raft.Term);
            }
            else
            {
                WriteRefusal =
                    $"the leader changed while it was asked: {leader.Name} was the leader and is not now; try again";
            }
        }
        Missing = [.. new[] { found.UnreachableReason, WriteRefusal }.OfType<string>()];
    }

    private async Task IncludePeersAsync(RaftReading leader, CancellationToken ct)
    {
        var own = _configured.Members[0];
        var peers = await PeerLocator.FindAsync(
            Cluster,
            own,
            leader,
            node => Analysis.Snapshot.Members.Any(member => member.NodeId == node),
            peer => collectors.CreateClient(peer, _configured, config, transport),
            ct
        );
        var isPortShared = Cluster.Members.All(member => member.Url.Port == own.Url.Port);
        var down = AssumesPeersDown && isPortShared ? peers.NotResponding : [];
        var isComplete = peers.Missing.Length == down.Length;
        Missing = isComplete
            ? Missing
            : [.. Missing, .. peers.Missing.Select(why => $"{why}; name it with --clustermgr.url")];
        var others = peers.Found.Select(peer => peer.Member).Concat(down).ToList();
        if (isComplete || others.Count > 0)
        {
            await UseAsync(Cluster.Members.InsertRange(1, others), isComplete, ct);
        }
    }

    /// <summary>Without a leader no member lists the others, but the sidecar remembers them.</summary>
    private async Task IncludeMembersOfExporterAsync(CancellationToken ct)
    {
        if (await AskExporterAsync(_configured, ct) is { Members.Length: > 1 } known)
        {
            await UseAsync(known.Members, isComplete: true, ct);
            await IncludeLeaderAsync(ct);
        }
    }

    private async Task UseAsync(ImmutableArray<MemberConfig> members, bool isComplete, CancellationToken ct)
    {
        Cluster = Cluster with { Members = members, Sidecar = !isComplete };
        (_configured, _found) = isComplete ? (Cluster, null) : (_configured, _found);
        Collector = await ReadAsync(Cluster, ct);
    }

    /// <summary>Looks again if the leader does not hear a voter that answers here, or if a member is in a state that
    /// healthy ones pass through: both may be so for a moment only.</summary>
    /// <param name="peer">A node that it should hear all the same.</param>
    public async Task<ClusterAnalysis> PollTwiceAsync(CancellationToken ct, ulong? peer = null)
    {
        if (
            !Analysis.Peers.Any(voter =>
                voter is { IsVoter: true, IsHeard: false } && (voter.Row.Id == peer || voter.Member is { Up: true })
            ) && !Handicaps.IsAnyInTransition(Analysis)
        )
        {
            return Analysis;
        }
        await Task.Delay(Flicker, time, ct);
        return await RefreshAsync(ct);
    }

    /// <summary>Waits until the leader has noticed which voters are dead, if a removal depends on that.</summary>
    public async Task<ClusterAnalysis> PollBeforeRemovalAsync(ulong peer, CancellationToken ct)
    {
        var analysis = await PollTwiceAsync(ct);
        if (time.GetUtcNow() - _deathsNoticedAt < NoticesWithin || !MemberGuards.DependsOnUnseen(analysis, peer))
        {
            return analysis;
        }
        say(
            $"waiting {NoticesWithin.TotalSeconds} s: not every voter that must remain answers here, and a leader "
                + "notices a dead one only after so long"
        );
        await Task.Delay(NoticesWithin, time, ct);
        await RefreshAsync(ct);
        _deathsNoticedAt = time.GetUtcNow();
        return await PollTwiceAsync(ct);
    }

    /// <summary>
    /// Reads one switch with a linearizable read, in the order <see cref="MemberSelector.LeaderFirst"/>.
    /// <see cref="MemberSelector.IsFinal"/> says which answer is final.
    /// </summary>
    public async Task<Answer<SwitchReading>> ReadSwitchAsync(string key, CancellationToken ct)
    {
        var answer = new Answer<SwitchReading>(Outcome.Refused, null, "no member answers", default, default);
        foreach (var index in MemberSelector.LeaderFirst(Analysis))
        {
            var client = collectors.CreateClient(Cluster.Members[index], Cluster, config, transport);
            var next = await client.GetSwitchAsync(key, ct);
            // A timeout says more than a refused connection, so it is kept.
            answer = next.Outcome == Outcome.Refused && answer.Outcome == Outcome.Timeout ? answer : next;
            if (MemberSelector.IsFinal(Analysis, index, answer.Outcome))
            {
                break;
            }
        }
        return answer;
    }

    /// <summary>Returns the HTTP status with which an address answers /stat without a token; null when it is
    /// silent.</summary>
    /// <param name="address">host:port. It is asked by plain HTTP, as the raft port speaks nothing else.</param>
    public async Task<int?> ReadStatusAsync(string address, CancellationToken ct)
    {
        var api = HttpApi.Create<IStatReads>(transport, new Uri($"http://{address}"));
        try
        {
            return await Deadline.RunAsync(
                async stop =>
                {
                    using var response = await api.GetStatAsync(_ => { }, stop);
                    return (int)response.StatusCode;
                },
                config.Timeout,
                time,
                ct
            );
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            ct.ThrowIfCancellationRequested();
            return null;
        }
    }

    /// <summary>Returns the member to send a write to: the leader when it is known, else a follower, else any member
    /// that answers; null when none does.</summary>
    public ClientOptions? GetWriteTarget() =>
        MemberSelector.SelectNext(Analysis, _ => false) is { } first
            ? new(
                Cluster.Members[first].Url,
                Cluster.Secret?.Reveal(),
                ClustermgrAdmin.AnswerTimeout,
                config.MaxBodyBytes
            )
            : null;

    public void Dispose() => transport.Dispose();

    /// <summary>A term has one leader: it need not be named again by the member that named it, which it may have
    /// removed since.</summary>
    private bool LeadsStill() =>
        _found is not null
        && Analysis.Snapshot.Members[^1] is { Up: true, Reading.Raft: { State: RaftState.Leader } raft }
        && _found == (raft.NodeId, raft.Term);

    private async Task<ClusterCollector> ReadAsync(ClusterConfig cluster, CancellationToken ct)
    {
        var collector = collectors.CreateCollector(cluster, config, transport);
        await ReadStatAsync(collector, ct);
        return collector;
    }

    private static Task ReadStatAsync(ClusterCollector collector, CancellationToken ct) =>
        Task.WhenAll(
            Enumerable
                .Range(0, collector.State.Snapshot.Members.Length)
                .Select(member => collector.CollectStatAsync(member, ct))
        );
}

/// <summary>What a running exporter knows of a cluster, and a one-off check cannot find out.</summary>
/// <param name="OfflineFor">By URL of a service instance, for how long its heartbeat has at least been
/// expired.</param>
public sealed record ExporterKnowledge(
    ImmutableArray<MemberConfig> Members,
    IReadOnlyDictionary<string, TimeSpan> OfflineFor
)
{
    /// <summary>By disk id; null if the exporter does not measure disks.</summary>
    public IReadOnlyDictionary<string, DiskMeasurement>? Disks { get; init; }
}
