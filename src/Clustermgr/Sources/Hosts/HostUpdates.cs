using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Hosts;

public static class HostUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <summary>Replaces the hosts of one service with its current instances, and keeps their history.</summary>
        internal ClusterSnapshot ApplyListing(ServiceRecord service)
        {
            var known = before.Hosts.All.Where(host => host.Service == service.Service).ToDictionary(host => host.Url);
            var listed = service.Hosts.Select(instance =>
            {
                var host = known.GetValueOrDefault(instance.Host)
                    ?? new(service.Service, instance.Host, instance.Idc)
                    {
                        Probes = before.ReachedEarlier.Contains(new(service.Service, instance.Idc))
                            ? ProbeHistory.AnsweredEarlier
                            : ProbeHistory.None,
                    };
                return
                    host with
                    {
                        Idc = instance.Idc,
                        ExpiredSince = instance.IsLive ? null : host.ExpiredSince ?? service.ReadAt,
                        WasLive = host.WasLive || instance.IsLive,
                    }
                        is var next
                    && next == host
                    ? host
                    : next;
            });
            var all = before
                .Hosts.All.Where(host => host.Service != service.Service)
                .Concat(listed)
                .OrderBy(host => host.Service, StringComparer.Ordinal);
            return before with
            {
                Hosts = new([.. all], before.Hosts.ListedAt.SetItem(service.Service, service.ReadAt)),
                ReachedEarlier = before.ReachedEarlier.RemoveAll(place => place.Service == service.Service),
            };
        }

        /// <summary>Applies the new probe histories of some hosts, by URL.</summary>
        public ClusterSnapshot ApplyProbes(IReadOnlyDictionary<string, ProbeHistory> probes, DateTimeOffset at) =>
            before with
            {
                At = at,
                Hosts = before.Hosts.Select(host =>
                    probes.TryGetValue(host.Url, out var history) ? host with { Probes = history } : host
                ),
            };
    }

    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Adds a probe result to a host's history. A response that lists another blobnode's disks (stale DNS,
        /// NAT or a reused address) counts as foreign. Call it on the snapshot from before the probe.</summary>
        public ProbeHistory AddProbe(HostRecord host, ProbeResult result, DateTimeOffset at)
        {
            var expected = snapshot.LastHostChunks?.GetDisks(host.Url) ?? [];
            var isForeign =
                result.Disks is [_, ..] loaded
                && (
                    loaded.Any(disk => Differs(disk.Host, host.Url) || Differs(disk.ClusterId, snapshot.ClusterId))
                    || (
                        !expected.IsEmpty
                        && !loaded.Any(disk =>
                            expected.Any(known =>
                                known.Id == disk.Id || (disk.Host is not null && known.Path == disk.Path)
                            )
                        )
                    )
                );
            return host.Probes.Add(isForeign ? new(ProbeOutcome.Foreign) : result, expected, at);

            static bool Differs<T>(T? reported, T? known) =>
                reported is not null && known is not null && !reported.Equals(known);
        }
    }
}
