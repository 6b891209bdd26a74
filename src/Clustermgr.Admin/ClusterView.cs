using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin;

/// <summary>Reads one cluster on demand for the admin commands, with the same collectors as <c>serve</c>.</summary>
/// <param name="transport">The HTTP handler, which this view disposes.</param>
public sealed class ClusterView(
    ClusterConfig cluster,
    ExporterConfig config,
    HttpMessageHandler transport,
    CollectorFactory collectors,
    TimeProvider time,
    Action<string> reportProgress
) : IDisposable
{
    /// <summary>The delay before polling again: a leader sometimes reports a healthy peer as inactive for about 1
    /// s.</summary>
    private static readonly TimeSpan RecheckDelay = TimeSpan.FromSeconds(2);

    /// <summary>How long a leader may take to notice a dead peer: two election timeouts, plus a second.</summary>
    private static readonly TimeSpan DetectionTime = TimeSpan.FromSeconds(21);

    /// <summary>The trusted members: the configured ones, plus a sidecar's peers once all of them are
    /// discovered.</summary>
    private ClusterConfig _configured = cluster;

    /// <summary>The node ID and term of the leader, if it was discovered instead of configured.</summary>
    private (ulong Node, ulong Term)? _discoveredLeader;

    private DateTimeOffset _failuresDetectedAt;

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

    /// <summary>Whether a sidecar's peer counts as down if its guessed address does not respond, even though the leader
    /// reports it as active. Guards must assume so; reports must not, because a firewall may be the cause.</summary>
    public bool AssumesPeersDown { get; init; } = true;

    /// <summary>Queries a running exporter about the cluster. The result is null if no exporter polls it.</summary>
    public Func<ClusterConfig, CancellationToken, Task<ExporterKnowledge?>> QueryExporterAsync { get; init; } =
        (_, _) => Task.FromResult<ExporterKnowledge?>(null);

    /// <summary>The configured cluster, extended by the discovered leader and a sidecar's discovered peers.</summary>
    public ClusterConfig Cluster { get; private set; } = cluster;

    /// <summary>The collector for the members that the last refresh found.</summary>
    public ClusterCollector Collector { get; private set; } = collectors.CreateCollector(cluster, config, transport);

    public ClusterAnalysis Analysis => Collector.State.Analysis;

    /// <summary>The reason why the last refresh forbids writes; null if writes are allowed.</summary>
    public string? WriteRefusal { get; private set; }

    /// <summary>Messages about the members that the last refresh could not find or reach.</summary>
    public ImmutableArray<string> Missing { get; private set; } = [];

    /// <summary>An error message if no member responds; null if at least one member is up.</summary>
    public string? UnreachableReason =>
        Analysis.Snapshot.Members.Any(member => member.Up)
            ? null
            : $"{Cluster.Name}: no member answers: "
                + $"{string.Join("; ", Analysis.Snapshot.Members.Select(member => $"{member.Name} {member.Detail}"))}";

    /// <summary>Polls /stat of every known member, without discovering others.</summary>
    public async Task<ClusterAnalysis> PollAsync(CancellationToken ct)
    {
        await ReadStatAsync(Collector, ct);
        return Analysis;
    }

    /// <summary>Polls /stat of every member, and discovers the leader if it is not configured, because only the
    /// leader's peer list shows which members belong to the cluster.</summary>
    public async Task<ClusterAnalysis> RefreshAsync(CancellationToken ct)
    {
        await PollAsync(ct);
        WriteRefusal = null;
        // Start again from the configured members if a previously discovered leader is no longer confirmed.
        if (!IsDiscoveredLeaderCurrent() && !LeaderLocator.IsStillProven(_configured, Cluster, Analysis.Snapshot))
        {
            Collector = await ReadAsync(_configured, ct);
            Cluster = _configured;
        }
        if (ReferenceEquals(Cluster, _configured))
        {
            await IncludeLeaderAsync(ct);
            if (_configured.Role is LoneSidecar)
            {
                await (
                    Analysis.Raft.Leader is { Up: true, Reading.Raft: var leader }
                        ? IncludePeersAsync(leader, ct)
                        : IncludeMembersOfExporterAsync(ct)
                );
            }
        }
        if (ForeignMembers.DescribeDoubt(Analysis.Snapshot) is not null)
        {
            // The members may just use different addresses for the same leader. Poll again to compare commit indexes.
            await Task.Delay(RecheckDelay, time, ct);
            await PollAsync(ct);
        }
        WriteRefusal ??= QuorumGuard.DetectTwoClusters(Analysis);
        return Analysis;
    }

    /// <summary>Adds a leader that is not configured, and polls all members again. A member may forward /stat to the
    /// leader, which can be detected only when the leader is polled too.</summary>
    private async Task IncludeLeaderAsync(CancellationToken ct)
    {
        var found = await LeaderLocator.FindAsync(
            _configured,
            Analysis,
            leader => collectors.CreateClient(leader, _configured, config, transport),
            ct
        );
        (WriteRefusal, _discoveredLeader) = (found.WriteRefusal, null);
        if (found.Leader is { } leader)
        {
            var cluster = _configured with { Members = _configured.Members.Add(leader) };
            var collector = await ReadAsync(cluster, ct);
            if (LeaderLocator.IsStillProven(_configured, cluster, collector.State.Snapshot))
            {
                (Cluster, Collector) = (cluster, collector);
                var raft = Analysis.Snapshot.Members[^1].Reading!.Raft;
                _discoveredLeader = (raft.NodeId, raft.Term);
            }
            else
            {
                WriteRefusal =
                    $"the leader changed during the query: {leader.Name} was the leader and is not now; try again";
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

    /// <summary>Gets the member list from the running sidecar, because no member reports it without a leader.</summary>
    private async Task IncludeMembersOfExporterAsync(CancellationToken ct)
    {
        if (await QueryExporterAsync(_configured, ct) is { Members.Length: > 1 } known)
        {
            await UseAsync(known.Members, isComplete: true, ct);
            await IncludeLeaderAsync(ct);
        }
    }

    private async Task UseAsync(ImmutableArray<MemberConfig> members, bool isComplete, CancellationToken ct)
    {
        Cluster = Cluster with { Members = members, Role = isComplete ? new CentralExporter() : new LoneSidecar() };
        (_configured, _discoveredLeader) = isComplete ? (Cluster, null) : (_configured, _discoveredLeader);
        Collector = await ReadAsync(Cluster, ct);
    }

    /// <summary>Polls again if the leader reports a responding voter as inactive, or a member is in a transitional
    /// state, because both can be momentary.</summary>
    /// <param name="peer">A node that is expected to be active even if it does not respond to this program.</param>
    public async Task<ClusterAnalysis> PollTwiceAsync(CancellationToken ct, ulong? peer = null)
    {
        if (
            !Analysis.Raft.Peers.Any(voter =>
                voter is { IsVoter: true, IsInContact: false } && (voter.Row.Id == peer || voter.Member is { Up: true })
            ) && !LeaderEligibility.IsAnyInTransition(Analysis.Raft)
        )
        {
            return Analysis;
        }
        await Task.Delay(RecheckDelay, time, ct);
        return await RefreshAsync(ct);
    }

    /// <summary>Polls, and first waits for the leader to detect dead voters if the removal's safety depends on
    /// that.</summary>
    public async Task<ClusterAnalysis> PollBeforeRemovalAsync(ulong peer, CancellationToken ct)
    {
        var analysis = await PollTwiceAsync(ct);
        if (
            time.GetUtcNow() - _failuresDetectedAt < DetectionTime
            || !MemberGuards.DependsOnUnreachableVoters(analysis, peer)
        )
        {
            return analysis;
        }
        reportProgress(
            $"waiting {DetectionTime.TotalSeconds} s: not every voter that must remain answers here, and a leader "
                + "notices a dead one only after so long"
        );
        await Task.Delay(DetectionTime, time, ct);
        await RefreshAsync(ct);
        _failuresDetectedAt = time.GetUtcNow();
        return await PollTwiceAsync(ct);
    }

    /// <summary>Reads a task switch with a linearizable read. Tries the leader first, then other members until
    /// <see cref="MemberSelector.IsFinal"/> accepts the result.</summary>
    public async Task<Answer<SwitchReading>> ReadSwitchAsync(string key, CancellationToken ct)
    {
        var answer = new Answer<SwitchReading>(Outcome.Refused, null, "no member answers", default, default);
        foreach (var index in MemberSelector.LeaderFirst(Analysis))
        {
            var client = collectors.CreateClient(Cluster.Members[index], Cluster, config, transport);
            var next = await client.GetSwitchAsync(key, ct);
            // Keep an earlier timeout, which is more informative than a refused connection.
            answer = next.Outcome == Outcome.Refused && answer.Outcome == Outcome.Timeout ? answer : next;
            if (MemberSelector.IsFinal(Analysis, index, answer.Outcome))
            {
                break;
            }
        }
        return answer;
    }

    /// <summary>Requests /stat without a token and returns the HTTP status, or null if there is no response.</summary>
    /// <param name="address">The host:port. Plain HTTP is used, because the raft port supports nothing else.</param>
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

    /// <summary>Chooses the member to send a write to: the leader, else a follower, else any member that responds. Null
    /// if no member responds.</summary>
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

    /// <summary>Whether the discovered leader still leads in the same term. A term has only one leader, so no
    /// confirmation is needed from the member that reported it, which may have been removed since.</summary>
    private bool IsDiscoveredLeaderCurrent() =>
        _discoveredLeader is not null
        && Analysis.Snapshot.Members[^1] is { Up: true, Reading.Raft: { State: RaftState.Leader } raft }
        && _discoveredLeader == (raft.NodeId, raft.Term);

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
