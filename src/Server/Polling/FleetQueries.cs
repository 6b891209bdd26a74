using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Polling;

/// <summary>Answers questions that span all clusters of a registry.</summary>
internal static class FleetQueries
{
    extension(ClusterRegistry registry)
    {
        /// <summary>Returns the events after an event ID, newest first. A null poller selects all clusters.</summary>
        public ImmutableArray<ClusterEvent> Events(ClusterPoller? selected, ulong after, int limit)
        {
            var names = (selected is null ? registry.Clusters : [selected]).Select(poller => poller.Cluster.Name);
            return [.. Enumerable.Reverse(registry.EventLog.List(names, after)).Take(limit)];
        }

        /// <summary>Lists local failures of the exporter that prevent it from probing hosts.</summary>
        public IEnumerable<(string Problem, string Reason)> FindProblems() =>
            registry
                .Clusters.SelectMany(poller => poller.Publication.Snapshot.Hosts.Suspects)
                .Where(host => host is { ExpiredSince: null, Probes.Verdict: ProbeOutcome.LocalFailure })
                .Select(host => ("probes", $"Hosts cannot be probed: {host.Probes.LocalReason}"))
                .Distinct();

        /// <param name="listing">A hint on where to find all cluster names, shown if no name is similar.</param>
        public string DescribeUnknown(string name, string listing) =>
            (
                registry.Share is { } share && Shard.Owner(name, share.Count) is var owner && owner != share.Shard
                    ? $"this is shard {share.Shard} of {share.Count}, "
                        + $"and a cluster {Quoted.From(name)} belongs to shard {owner}"
                    : $"no cluster {Quoted.From(name)} is configured"
            ) + WordSuggestion.Hint(name, registry.Clusters.Select(poller => poller.Cluster.Name), listing);
    }
}
