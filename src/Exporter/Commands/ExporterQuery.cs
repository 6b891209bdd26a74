using Clustermgr.Admin;
using Clustermgr.Analysis.Disks;
using Clustermgr.Configuration;
using Clustermgr.Sources.Services;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Commands;

/// <summary>Queries a running exporter, if there is one, for facts that only continuous polling reveals.</summary>
internal sealed class ExporterQuery(ExporterAddress? exporter, AdminSession session)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Returns null unless the exporter responds and polls at least one of the cluster's configured
    /// members.</summary>
    public async Task<ExporterKnowledge?> AskAsync(ClusterConfig cluster, CancellationToken ct)
    {
        if (exporter is null)
        {
            return null;
        }

        using var client = new ExporterClient(exporter, RequestTimeout, session.CreateExporterTransport?.Invoke());
        try
        {
            return Read(await client.GetClusterAsync(cluster.Name, ApiEndpoints.Disks, ct), cluster);
        }
        catch (ExporterException e)
        {
            if (e.Status == HttpStatusCode.Unauthorized)
            {
                session.WriteError($"warning: {e.Message}");
            }
            return null;
        }
    }

    private static ExporterKnowledge? Read(ApiClusterResponse page, ClusterConfig cluster)
    {
        var facts = page.Facts;
        var members = facts.MemberList.Select(member => ReadMember(member, cluster)).ToList();
        if (members.Contains(null) || !members.Intersect(cluster.Members).Any())
        {
            return null;
        }

        var offline = (facts.Services ?? [])
            .SelectMany(service => (service.OfflineHosts ?? []).Zip(service.OfflineSeconds ?? []))
            .DistinctBy(host => host.First)
            .ToDictionary(host => host.First, host => TimeSpan.FromSeconds(host.Second));
        var expired =
            from type in facts.NodeTypes ?? []
            from idc in type.Idcs
            where type.NodeType == ServiceRecord.Blobnode && idc.Expired is not null
            select KeyValuePair.Create((type.NodeType, idc.Idc), idc.Expired!.Value);
        return new([.. members.OfType<MemberConfig>()], offline)
        {
            ExpiredDisks = expired.DistinctBy(count => count.Key).ToImmutableDictionary(),
            Disks = page
                .Disks?.DistinctBy(disk => disk.Id)
                .ToDictionary(
                    disk => disk.Id,
                    disk => new DiskMeasurement(
                        Enum.TryParse<DiskHealth>(disk.Health, ignoreCase: true, out var health)
                            ? health
                            : DiskHealth.Unmeasured,
                        disk.LatencySeconds,
                        disk.PeerLatencySeconds,
                        disk.BadShards
                    )
                    {
                        DamagedVolumes = [.. disk.DamagedVolumes ?? []],
                    }
                ),
        };
    }

    /// <summary>Converts a member that the exporter reports. Returns null if its address is invalid, or refers to a
    /// different machine from here (such as a remote exporter's loopback address).</summary>
    private static MemberConfig? ReadMember(ApiName member, ClusterConfig cluster)
    {
        if (
            cluster.Members.FirstOrDefault(known => MemberUrl.IsSameAddress(known.Address, member.Address)) is
            { } configured
        )
        {
            return configured;
        }
        var url = MemberUrl.ParseAddress($"{cluster.Members[0].Url.Scheme}://{member.Address}").Result;
        return url is not null && cluster.CanReach(url) ? new(member.Name, url.Url) : null;
    }
}
