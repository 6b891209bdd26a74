using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Polling;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Discovery;

/// <summary>In sidecar mode, discovers the other members of the cluster from the leader's peer list, and polls
/// their sidecars.</summary>
/// <param name="onChanged">Reapplies the configuration, which calls <see cref="Expand"/>.</param>
/// <param name="file">Persists the members across restarts; null to disable persistence.</param>
internal sealed class PeerDiscovery(
    ClusterRegistry registry,
    Func<Task> onChanged,
    PeerFile? file,
    TimeProvider time,
    ILogger log
) : IAsyncDisposable
{
    /// <summary>The retry interval until the leader's peer list has been read for the first time.</summary>
    private static readonly TimeSpan FirstInterval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly CollectorFactory _collectors = new(time);
    private readonly SidecarClient _sidecars = new(time);
    private readonly HashSet<string> _warned = [];

    /// <summary>The last name of each peer, in case it is found again while its sidecar is down.</summary>
    private readonly Dictionary<(ulong Node, string Url), string> _formerNames = [];
    private Task? _running;
    private ExporterConfig? _config;
    private FoundPeers? _found;
    private long? _listedAt;
    private string _unfound = "";
    private string? _nameClashFix;

    /// <summary>This exporter's base URL, or null if it serves no pages. Other sidecars are assumed to use the same
    /// port and path.</summary>
    public Uri? OwnUrl { get; set; }

    /// <summary>Returns the configuration with the discovered members added to the sidecar's cluster.</summary>
    public ExporterConfig Expand(ExporterConfig config)
    {
        _config = config;
        if (FindSidecar(config) is not { Members: [var own] } sidecar)
        {
            return config;
        }
        if (_running is null)
        {
            _found = file?.Load(own);
            var scheduler = new PollScheduler(time, log);
            _running = Task.WhenAll(
                scheduler.RunAsync(FirstInterval, FirstInterval, [PollAsync], _stop.Token),
                scheduler.RunAsync(
                    SidecarRecord.QueryInterval,
                    SidecarRecord.QueryInterval / 2,
                    [ReadVotesAsync],
                    _stop.Token
                )
            );
        }
        var others = GetKnown(own);
        var expanded = sidecar with
        {
            // Sort by name, so that all sidecars of the cluster produce identical alert texts.
            Members =
            [
                .. others
                    .Select(peer => peer.ToMember())
                    .Append(own)
                    .OrderBy(member => member.Name, StringComparer.Ordinal),
            ],
            Role = others.IsEmpty ? new LoneSidecar() : new SidecarWithPeers(own.Name),
            UnfoundMembers = _unfound,
            NameClashFix = _nameClashFix,
        };
        return config with { Clusters = config.Clusters.Replace(sidecar, expanded) };
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await (_running ?? Task.CompletedTask);
        _stop.Dispose();
    }

    private static ClusterConfig? FindSidecar(ExporterConfig config) =>
        config.Clusters.FirstOrDefault(cluster => cluster is { Role: LoneSidecar, DiscoversPeers: true });

    private ImmutableArray<FoundPeer> GetKnown(MemberConfig own) => _found?.Own == $"{own.Url}" ? _found.Others : [];

    private async Task PollAsync(CancellationToken ct)
    {
        if (
            _config is not { } config
            || FindSidecar(config) is not { Members: [var own] } cluster
            || registry.Find(cluster.Name) is not { PolledOnce: true } poller
        )
        {
            return;
        }
        var known = GetKnown(own);
        if (QuorumRules.IsOnlySidecarBlocked(poller.Publication.Analysis.Raft))
        {
            await UseAsync(own, [], Describe(known.Select(peer => (peer.Node, peer.Name))));
        }
        else if (_listedAt is not { } listedAt || time.GetElapsedTime(listedAt) >= Interval)
        {
            await FindAsync(config, cluster, poller, ct);
        }
    }

    private async Task FindAsync(
        ExporterConfig config,
        ClusterConfig cluster,
        ClusterPoller poller,
        CancellationToken ct
    )
    {
        using var connections = registry.Connect(cluster);
        var (analysis, own) = (poller.Publication.Analysis, cluster.Members[0]);
        var known = GetKnown(own);
        var member = analysis.Snapshot.Members.First(candidate => candidate.Name == own.Name);
        var leader = analysis.Raft.Leader is { Up: true, Reading.Raft: var polled }
            ? polled
            : (await LeaderLocator.FindAsync(poller.Cluster, analysis, CreateClient, ct)).Raft;
        // Ignore a peer list without the local member: a removed member keeps the members it already knew.
        if (leader is null || leader.Peers.All(peer => peer.Id != member.NodeId))
        {
            if (
                leader is null
                && known.IsEmpty
                && _unfound.Length == 0
                && member is { Up: true, Reading: { Raft.Leader: not 0 and var named, LeaderHost: var host } }
            )
            {
                await UseAsync(own, [], Describe([(named, host)]));
            }
            return;
        }
        _listedAt = time.GetTimestamp();
        var listed = leader.Peers.RemoveAll(peer => peer.Id == member.NodeId);
        var kept = known.RemoveAll(saved => !IsListed(saved) && !StillAnswers(saved));
        var peers = await PeerLocator.FindAsync(
            cluster,
            own,
            leader,
            node => node == member.NodeId || kept.Any(saved => saved.Node == node),
            CreateClient,
            ct
        );
        if (!peers.Missing.IsEmpty)
        {
            WarnOnce(
                $"not all members of {cluster.Name} are found: {string.Join("; ", peers.Missing)}; "
                    + "list all members, or set discover_peers: false"
            );
        }
        var others = await Task.WhenAll(
            kept.Concat(peers.Found.Select(peer => new FoundPeer(peer.Node, peer.Member.Name, $"{peer.Member.Url}")))
                .OrderBy(peer => peer.Node)
                .Select(NameAsync)
        );
        var address = PeerLocator.GetHost(leader.Peers.First(peer => peer.Id == member.NodeId)) + $":{own.Url.Port}";
        if (_sidecars.WasRefused && own.Name != address)
        {
            WarnOnce(
                "the other sidecars need a login or a private certificate, so they call this member "
                    + $"{address}, not {own.Name}; {DescribeName(address, own)}"
            );
        }
        if (others.Select(peer => peer.Name).Append(own.Name).Distinct().Count() <= others.Length)
        {
            WarnOnce(
                $"two sidecars use the same name for their members; give each its own: {DescribeName(address, own)}"
            );
            await UseAsync(own, known, _unfound, DescribeName(address, own));
            return;
        }
        var unfound = listed
            .Where(peer => others.All(found => found.Node != peer.Id))
            .Select(peer => (peer.Id, peer.Host));
        await UseAsync(own, [.. others], Describe(unfound));

        bool IsListed(FoundPeer saved) =>
            listed.Any(peer =>
                peer.Id == saved.Node && $"{PeerLocator.GetAddress(cluster, own, peer)?.Url}" == saved.Url
            );

        // A removed member that goes on running loses heartbeats, and rejects clients.
        bool StillAnswers(FoundPeer saved) =>
            !listed.Any(peer =>
                peer.Id == saved.Node || $"{PeerLocator.GetAddress(cluster, own, peer)?.Url}" == saved.Url
            )
            && analysis.Snapshot.Members.Any(other =>
                other.Name == saved.Name && other.Reading?.Raft.NodeId == saved.Node
            );

        ClustermgrClient CreateClient(MemberConfig target) =>
            _collectors.CreateClient(target, cluster, config, connections);

        async Task<FoundPeer> NameAsync(FoundPeer peer)
        {
            if (OwnUrl is null)
            {
                return peer;
            }
            var name = await _sidecars.FindNameAsync(LocateSidecar(peer), cluster.Name, peer.Node, connections, ct);
            return peer with
            {
                Name = name ?? _formerNames.GetValueOrDefault((peer.Node, peer.Url), peer.Name),
                HasSidecar = peer.HasSidecar || name is not null,
            };
        }
    }

    /// <summary>Runs in its own loop, so that a slow search for members delays no vote.</summary>
    private async Task ReadVotesAsync(CancellationToken ct)
    {
        if (
            OwnUrl is null
            || FindSidecar(_config!) is not { Members: [var own] } cluster
            || registry.Find(cluster.Name) is not { Cluster.Role: SidecarWithPeers } poller
        )
        {
            return;
        }
        using var connections = registry.Connect(cluster);
        poller.UseSidecars([.. await Task.WhenAll(GetKnown(own).Select(ReadAsync))]);

        Task<SidecarRecord> ReadAsync(FoundPeer peer)
        {
            var known = poller.Publication.Snapshot.Sidecars.FirstOrDefault(sidecar =>
                (sidecar.Member, sidecar.Node) == (peer.Name, peer.Node)
            );
            return _sidecars.ReadAsync(
                LocateSidecar(peer),
                cluster.Name,
                peer,
                known,
                _config!.PollInterval,
                connections,
                ct
            );
        }
    }

    private Uri LocateSidecar(FoundPeer peer) => new UriBuilder(OwnUrl!) { Host = new Uri(peer.Url).Host }.Uri;

    private static string DescribeName(string name, MemberConfig own) =>
        $"set beside: {{ name: \"{name}\", url: \"{own.Url.GetLeftPart(UriPartial.Authority)}\" }}, "
        + $"or without a file --clustermgr.member={name}";

    private static string Describe(IEnumerable<(ulong Node, string Host)> peers) =>
        string.Join(", ", peers.Select(peer => $"node {peer.Node} ({peer.Host})"));

    private async Task UseAsync(
        MemberConfig own,
        ImmutableArray<FoundPeer> others,
        string unfound,
        string? nameClashFix = null
    )
    {
        var haveChanged = !GetKnown(own).SequenceEqual(others);
        if (haveChanged)
        {
            foreach (var peer in GetKnown(own).Concat(others))
            {
                _formerNames[(peer.Node, peer.Url)] = peer.Name;
            }
            _found = new(StoredVersion.Current, $"{own.Url}", others);
        }
        if (haveChanged || file?.IsBehind is true)
        {
            file?.Save(_found!);
        }
        if (haveChanged || (unfound, nameClashFix) != (_unfound, _nameClashFix))
        {
            (_unfound, _nameClashFix) = (unfound, nameClashFix);
            await onChanged();
        }
    }

    private void WarnOnce(string text)
    {
        if (_warned.Add(text))
        {
            log.Warning("{Warning:l}", text);
        }
    }
}
