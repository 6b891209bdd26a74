using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Finds writes that succeed without some of their units, although every host and disk looks healthy. Only the
/// repair messages of the access services show them.</summary>
internal static class IncompleteWrites
{
    private const double MinShare = 0.02;

    private const double MinPerSecond = 10 / 60.0;

    /// <summary>In the short sample of a one-off check, fewer can be chance.</summary>
    private const int MinMessages = 3;

    public static IEnumerable<Condition> Find(ClientAnalysis analysis)
    {
        var (kind, snapshot) = (ConditionKind.WritesIncomplete, analysis.Snapshot);
        List<RepairDemand> demands =
        [
            .. from access in analysis.Requests.Counted
            where snapshot.At - access.ReadAt < TrafficWindow.Minute
            select access.Repairs,
        ];
        var perSecond = demands.Sum(demand => demand.MessagesPerSecond);
        if (
            perSecond < MinPerSecond
            || demands.Sum(demand => demand.Messages) < MinMessages
            || perSecond
                < MinShare * Math.Max(demands.Sum(demand => demand.BlobsPerSecond), snapshot.StoredBlobsPerSecond ?? 0)
            || IsExplained(analysis.Storage)
        )
        {
            return [analysis.Requests.IsStarting ? kind.Unknown : kind.No];
        }
        if (
            snapshot.DiskIo.Shards.Count > 0
            && snapshot.DiskIo.Shards.Values.All(host => host.Activity?.Shards.Peak is null)
        )
        {
            return [kind.Unknown]; // until the second sample, large objects would look like many repairs
        }
        const string Risk = "Until they are repaired, those blobs survive fewer failures. Stop no other host.";
        return kind.DecideEach(
            isKnown: true,
            (
                from host in demands.SelectMany(demand => demand.Hosts).Distinct().Order(StringComparer.Ordinal)
                where snapshot.Hosts.Find(host) is not null
                select new Finding(
                    new(Host: host),
                    $"New blobs lack their shard on {host}, which times out for clients.",
                    Risk
                )
            )
                .Take(Finding.MaxNames)
                .DefaultIfEmpty(new(Subject.Cluster, "New blobs lack a shard, although every blobnode answers.", Risk))
        );
    }

    private static bool IsExplained(DiskAnalysis storage) =>
        storage.Services.IsBlobnodeAway
        || storage.Services.Hosts.Get(Liveness.Slow).Any(host => host.IsBlobnode)
        || storage.DiskMap.Unavailable.Count > 0
        || !storage.Health.Unhealthy.IsEmpty
        || !storage.FailingShards.IsEmpty;
}
