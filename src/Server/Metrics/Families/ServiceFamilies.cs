using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using static ClustermgrExporter.Metrics.Families.FamilyFactory;

namespace ClustermgrExporter.Metrics.Families;

internal static class ServiceFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_service_instances",
            "service idc status",
            "Registered instances of a service, online and offline.",
            "An instance is online if /service/get lists it, and offline if only /service/list does. Absent without a "
                + "recent service list.",
            analysis => analysis.Snapshot.Services.Counts,
            (lines, count) =>
            {
                lines.Add(count.Online, count.Service, count.Idc, "online");
                lines.Add(count.Offline, count.Service, count.Idc, "offline");
            }
        ),
        Each(
            "clustermgr_service_offline_info",
            "service idc host",
            "Each instance that is registered but offline, at most 64 per service.",
            "/service/list, /service/get. Absent without a recent service list.",
            analysis => analysis.Snapshot.Services.Services.Values.SelectMany(service => service.Offline),
            (lines, instance) => lines.Add(true, instance.Service, instance.Idc, instance.Host)
        ),
        Each(
            "clustermgr_hosts",
            "service idc state",
            "Registered blobnodes, proxies and schedulers by state, such as healthy or down.",
            "[The alerting reference](alerting-reference.md#the-state-of-a-process) explains each state. Absent for "
                + "each state whose count is 0, except for `healthy`.",
            analysis => analysis.Services.Hosts.All.GroupBy(host => (host.Service, host.Idc)),
            (lines, hosts) =>
            {
                var (service, idc) = hosts.Key;
                lines.Add(
                    hosts.Count(host => host.Liveness == Liveness.Healthy),
                    service,
                    idc,
                    LabelNames.ToLabel(Liveness.Healthy)
                );
                foreach (
                    var (state, count) in hosts
                        .Where(host => host.Liveness != Liveness.Healthy)
                        .CountBy(host => host.Liveness)
                )
                {
                    lines.Add(count, service, idc, LabelNames.ToLabel(state));
                }
            }
        ),
        Each(
            "clustermgr_host_state_info",
            "service idc host state",
            "Each blobnode, proxy and scheduler that is not healthy, at most 64 per service.",
            "Absent for the states `healthy`, `unknown` and `retired`.",
            analysis =>
                analysis
                    .Services.Hosts.Unhealthy.Where(host => host.Liveness is not (Liveness.Unknown or Liveness.Retired))
                    .GroupBy(host => host.Service)
                    .SelectMany(hosts => hosts.Take(Thresholds.MaxServiceRows)),
            (lines, host) => lines.Add(true, host.Service, host.Idc, host.Url, LabelNames.ToLabel(host.Liveness))
        ),
    ];
}
