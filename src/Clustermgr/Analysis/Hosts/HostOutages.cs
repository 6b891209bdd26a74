using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Hosts;

/// <summary>Remembers when each blobnode, proxy and scheduler failed. The conditions cannot tell: they begin only once
/// a failure is verified, and begin again whenever the diagnosis changes.</summary>
internal static class HostOutages
{
    private static readonly string[] Services = [ServiceRecord.Blobnode, ServiceRecord.Proxy, ServiceRecord.Scheduler];

    /// <summary>Returns when each failed host showed the first sign of its outage, by URL.</summary>
    public static ImmutableDictionary<string, DateTimeOffset> Advance(HostAnalysis analysis)
    {
        var (snapshot, before) = (analysis.Snapshot, analysis.Raft.Memory.HostsDownSince);
        if (before.IsEmpty && snapshot.Hosts.Suspects.IsEmpty)
        {
            return before;
        }
        var next = before.ToBuilder();
        foreach (var host in snapshot.Hosts.Suspects.Where(host => !before.ContainsKey(host.Url) && Fails(host)))
        {
            next[host.Url] = host.ExpiredSince ?? snapshot.At;
        }
        if (!before.IsEmpty)
        {
            // Just after a restart, a host is missing or has no probe result although its outage lasts.
            var isListed =
                snapshot.Services.Registered?.Intersect(Services).All(snapshot.Hosts.ListedAt.ContainsKey) is true;
            var hosts = snapshot.Hosts.All.Where(host => before.ContainsKey(host.Url)).ToLookup(host => host.Url);
            next.RemoveRange(before.Keys.Where(url => hosts.Contains(url) ? hosts[url].All(IsSeenUp) : isListed));
        }
        return next.ToImmutable();

        bool IsSeenUp(HostRecord host) => !Fails(host) && host.Probes is not { HasAnswered: true, Verdict: null };

        bool Fails(HostRecord host) =>
            analysis.Hosts.GetLiveness(host) is Liveness.Starting or { IsUnavailable: true }
            || host is { ExpiredSince: not null, Probes.Verdict: not ProbeOutcome.Answers }
            || MayExpire(host);

        // Probes that fail for longer than a heartbeat lasts are blocked by a firewall.
        bool MayExpire(HostRecord host) =>
            host.Probes
                is { HasAnswered: true, Verdict: ProbeOutcome.Refused or ProbeOutcome.Hung or ProbeOutcome.Unreachable }
            && snapshot.Hosts.ListedAt[host.Service] - host.Probes.Since < LivenessRules.GetExpiryDelay(host.Service);
    }
}
