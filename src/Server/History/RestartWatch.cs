using Clustermgr.Formatting;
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
                        yield return Create(url, UiMessages.HasRestarted("blobnode"));
                    }
                    _startedAt[url] = startedAt;
                }
            }
        }
        // Without a start time, a restart looks like a firewall that was opened.
        foreach (var down in ReferenceEquals(old.Hosts, now.Hosts) ? [] : old.Hosts.All)
        {
            if (
                down.Probes.Last == ProbeOutcome.Refused
                && !_startedAt.ContainsKey(down.Url)
                && now.Hosts.Find(down.Url)?.Probes.Last == ProbeOutcome.Answers
            )
            {
                yield return Create(down.Url, UiMessages.AcceptsAgain(down.Service.ToLowerInvariant()));
            }
        }
        foreach (var access in ReferenceEquals(old.Access, now.Access) ? [] : now.Access.All)
        {
            if (
                access.RestartedAt is { } at
                && old.Access.All.Any(known => known.Url == access.Url && known.RestartedAt != at)
            )
            {
                yield return Create(access.Name, UiMessages.HasRestarted("access"));
            }
        }
    }

    private static ClusterChange Create(string address, Message words) =>
        new(ClusterChange.Process, address.Split("://")[^1], false, words) { IsKept = true };
}
