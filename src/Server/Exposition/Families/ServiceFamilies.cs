using static ClustermgrExporter.Exposition.Families.FamilyFactory;

namespace ClustermgrExporter.Exposition.Families;

internal static class ServiceFamilies
{
    public static readonly ImmutableArray<FamilyRenderer<ClusterAnalysis>> All =
    [
        Each(
            "clustermgr_service_instances",
            "service idc status",
            "Registered instances of a service, online and offline.",
            "online: in /service/get. offline: only in /service/list. Absent before the first complete reading and "
                + "once it is stale.",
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
            "In /service/list, but not in /service/get. Absent if there is none, before the first complete reading "
                + "and once it is stale.",
            analysis => analysis.Snapshot.Services.Services.Values.SelectMany(service => service.Offline),
            (lines, instance) => lines.Add(true, instance.Service, instance.Idc, instance.Host)
        ),
    ];
}
