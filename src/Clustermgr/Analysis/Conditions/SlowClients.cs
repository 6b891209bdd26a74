using Clustermgr.Analysis.Clients;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Finds small writes that succeed, but take long.</summary>
internal static class SlowClients
{
    /// <summary>Larger objects take long on a healthy cluster.</summary>
    private const int MaxBlobsPerWrite = 2;

    public static Condition Find(ClientRequests requests)
    {
        var (kind, snapshot) = (ConditionKind.ClientsSlow, requests.Snapshot);
        var (writes, blobs, minutes) = requests.Latency.GetNewestWrites(snapshot.At);
        if (writes.Count > 0 && (requests.Writes.Fails || requests.Reads.Fails))
        {
            return kind.Unknown;
        }
        // Only the bound of a bucket tells how many writes took longer.
        var wanted = kind.GetThreshold(snapshot.Settings.Rules);
        var limit = Histogram.BoundsMs.Select(ms => ms / 1000.0).First(bound => bound >= wanted);
        if (
            writes.Count < TrafficWindow.EnoughRequests
            || writes.FindQuantile(0.5) is not { } median
            || median <= limit
        )
        {
            return requests.IsStarting ? kind.Unknown : kind.No;
        }
        var period = minutes > 1 ? $"{minutes} minutes" : "minute";
        return blobs is null || requests.Counted.Any(access => access.IsShared)
            ? kind.Unknown
            : kind.Decide(blobs <= MaxBlobsPerWrite * writes.Count, () =>
                [
                    $"Writes are slow: in the last {period}, over half took more than {Histogram.Describe(limit)}.",
                    "They succeed, and they are not large. Look for slow blobnodes, disks or links.",
                ]
            );
    }
}
