using Clustermgr.Sources;
using Clustermgr.Sources.Services;

namespace ClustermgrExporter.Status.Documents;

internal sealed class ServiceDocument(ClusterSnapshot snapshot, ServiceCount count)
{
    public string Service => count.Service;
    public string Idc => count.Idc;
    public long Online => count.Online;
    public long Offline => count.Offline;
    public IEnumerable<string> OfflineHosts => snapshot.Services.GetOfflineHosts(count);
    public IEnumerable<long> OfflineSeconds =>
        snapshot.Services.GetOffline(count).Select(host => (long)(snapshot.At - host.Since).TotalSeconds);
}
