using Clustermgr.Sources;
using Clustermgr.Sources.Hosts;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>Finds the blobnodes, proxies, schedulers and access services that have restarted.</summary>
internal sealed class RestartWatch
{
    /// <summary>The start time that one process reports moves with its clock.</summary>
    private const double JitterSeconds = 5;

    /// <summary>The start time of each blobnode that reports one. It is kept while the blobnode is down.</summary>
    private readonly Dictionary<string, double> _startedAt = [];

    public IEnumerable<ClusterChange> Find(ClusterSnapshot old, ClusterSnapshot now)
    {
        if (!ReferenceEquals(old.DiskIo.Shards, now.DiskIo.Shards))
        {
            foreach (var (url, host) in now.DiskIo.Shards)
            {
                if (host.Activity?.StartedAt is > 0 and var startedAt)
                {
                    if (_startedAt.TryGetValue(url, out var before) && startedAt > before + JitterSeconds)
                    {
                        yield return Create("blobnode", url);
                    }
                    _startedAt[url] = startedAt;
                }
            }
        }
        // A process without a start time has restarted if it refused connections, and answers again.
        foreach (var down in ReferenceEquals(old.Hosts, now.Hosts) ? [] : old.Hosts.All)
        {
            if (
                down.Probes.Last == ProbeOutcome.Refused
                && !_startedAt.ContainsKey(down.Url)
                && now.Hosts.Find(down.Url)?.Probes.Last == ProbeOutcome.Answers
            )
            {
                yield return Create(down.Service.ToLowerInvariant(), down.Url);
            }
        }
        foreach (var access in ReferenceEquals(old.Access, now.Access) ? [] : now.Access.All)
        {
            if (
                access.RestartedAt is { } at
                && old.Access.All.Any(known => known.Url == access.Url && known.RestartedAt != at)
            )
            {
                yield return Create("access", access.Name);
            }
        }
    }

    private static ClusterChange Create(string role, string address) =>
        new(ClusterChange.Process, address.Split("://")[^1], false, UiMessages.HasRestarted(role)) { IsKept = true };
}
