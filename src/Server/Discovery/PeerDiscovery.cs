using Clustermgr.Collection;

namespace ClustermgrExporter.Discovery;

/// <summary>Finds the other members of a cluster of which one is configured, and follows the leader's list.</summary>
/// <param name="onChanged">Applies the configuration again, with <see cref="Expand"/>.</param>
/// <param name="file">Null to keep nothing over a restart.</param>
internal sealed class PeerDiscovery(
    ClusterRegistry registry,
    Func<Task> onChanged,
    PeerFile? file,
    TimeProvider time,
    ILogger log
) : IAsyncDisposable
{
    /// <summary>Until a leader has been asked for its list.</summary>
    private static readonly TimeSpan FirstInterval = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly CollectorFactory _collectors = new(time);
    private Task? _running;
    private ExporterConfig? _config;
    private FoundPeers? _found;
    private long? _askedAt;
    private string _unfound = "";
    private string _warned = "";

    /// <summary>URL of this exporter's pages; those of the exporters beside other members have the same port and path.
    /// Null if it serves none.</summary>
    public Uri? OwnPages { get; set; }

    /// <summary>Adds the members that were found.</summary>
    public ExporterConfig Expand(ExporterConfig config)
    {
        _config = config;
        if (config.Clusters.FirstOrDefault(cluster => cluster.Sidecar) is not { Members: [var own] } sidecar)
        {
            return config;
        }
        if (_running is null)
        {
            _found = file?.Load(own);
            _running = new PollScheduler(time, log).RunAsync(FirstInterval, FirstInterval, PollAsync, _stop.Token);
        }
        var expanded =
            _found?.Own == $"{own.Url}"
                ? AddOthers(sidecar, own, _found.Others)
                : sidecar with
                {
                    UnfoundMembers = _unfound,
                };
        return config with { Clusters = config.Clusters.Replace(sidecar, expanded) };
    }

    private static ClusterConfig AddOthers(ClusterConfig sidecar, MemberConfig own, ImmutableArray<FoundPeer> others) =>
        sidecar with
        {
            // All exporters use the same order, so that their texts are equal.
            Members =
            [
                .. others
                    .Select(peer => peer.ToMember())
                    .Append(own)
                    .OrderBy(member => member.Name, StringComparer.Ordinal),
            ],
            Sidecar = false,
            Beside = own.Name,
        };

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await (_running ?? Task.CompletedTask);
        _stop.Dispose();
    }

    private async Task PollAsync(CancellationToken ct)
    {
        if (
            _config is not { } config
            || config.Clusters.FirstOrDefault(one => one.Sidecar) is not { } cluster
            || registry.Find(cluster.Name) is not { PolledOnce: true } poller
            || (_askedAt is { } asked && time.GetElapsedTime(asked) < Interval)
        )
        {
            return;
        }
        using var connections = registry.Connect(cluster, config);
        var others = await FindAsync(
            cluster,
            poller,
            member => _collectors.CreateClient(member, cluster, config, connections),
            ct
        );
        others = [.. await Task.WhenAll(others.Select(peer => NameAsync(cluster.Name, peer, connections, ct)))];
        var own = cluster.Members[0];
        if (others.Select(peer => peer.Name).Append(own.Name).Distinct().Count() <= others.Length)
        {
            WarnOnce("two exporters use the same name for their members; set --clustermgr.member");
        }
        else if (!others.IsEmpty && _found?.Others.SequenceEqual(others) is not true)
        {
            _found = new(PeerFile.Version, $"{own.Url}", others);
            file?.Save(_found);
            await onChanged();
        }
    }

    /// <returns>Empty while no leader answers, or if one of them is not found.</returns>
    private async Task<ImmutableArray<FoundPeer>> FindAsync(
        ClusterConfig cluster,
        ClusterPoller poller,
        Func<MemberConfig, ClustermgrClient> createClient,
        CancellationToken ct
    )
    {
        var analysis = poller.Publication.Analysis;
        var leader = analysis.Leader is { Up: true, Reading.Raft: var polled }
            ? polled
            : (await LeaderLocator.FindAsync(poller.Cluster, analysis, createClient, ct)).Raft;
        var own = cluster.Members[0];
        var node = analysis.Snapshot.Members.First(member => member.Name == own.Name).NodeId;
        var known = _found?.Others ?? [];
        // A member that was removed keeps the list that it had.
        if (leader is null || leader.Peers.All(peer => peer.Id != node))
        {
            return known;
        }
        _askedAt = time.GetTimestamp();
        if (
            leader
                .Peers.Select(peer => peer.Id)
                .Where(id => id != node)
                .ToHashSet()
                .SetEquals(known.Select(peer => peer.Node))
        )
        {
            return known;
        }
        var peers = await PeerLocator.FindAsync(cluster, own, leader, peer => peer == node, createClient, ct);
        if (!peers.Missing.IsEmpty)
        {
            WarnOnce($"not all members of {cluster.Name} are found: {string.Join("; ", peers.Missing)}");
            var unfound = string.Join(
                ", ",
                leader
                    .Peers.Where(peer => peer.Id != node && peers.Found.All(one => one.Node != peer.Id))
                    .Select(peer => $"node {peer.Id} ({peer.Host})")
            );
            if (_found is null && unfound != _unfound)
            {
                _unfound = unfound;
                await onChanged();
            }
            return [];
        }
        return
        [
            .. peers.Found.Select(peer =>
                known.FirstOrDefault(one => one.Node == peer.Node && one.Url == $"{peer.Member.Url}")
                ?? new(peer.Node, peer.Member.Name, $"{peer.Member.Url}")
            ),
        ];
    }

    private async Task<FoundPeer> NameAsync(
        string cluster,
        FoundPeer peer,
        HttpMessageHandler connections,
        CancellationToken ct
    )
    {
        if (OwnPages is not { } own)
        {
            return peer;
        }
        var exporter = new UriBuilder(own) { Host = new Uri(peer.Url).Host }.Uri;
        var name = await NeighbourNames.FindAsync(exporter, cluster, peer.Node, connections, ct);
        return name is null ? peer : peer with { Name = name };
    }

    private void WarnOnce(string text)
    {
        if (text != _warned)
        {
            log.Warning("{Warning:l}", text);
        }
        _warned = text;
    }
}
