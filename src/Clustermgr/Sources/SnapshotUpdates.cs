using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources;

/// <summary>The updates that concern every source: request counters, stale values, and a changed
/// configuration.</summary>
public static class SnapshotUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <summary>Counts one request of any endpoint and drops stale data.</summary>
        public ClusterSnapshot CountRequest(
            int index,
            Endpoint endpoint,
            Outcome outcome,
            DateTimeOffset at,
            TimeSpan took
        )
        {
            var member = before.Members[index];
            var tally = member.Tallies[(int)endpoint];
            var counted = new EndpointTally(
                tally.Polls.SetItem((int)outcome, tally.Polls[(int)outcome] + 1),
                took,
                outcome == Outcome.Ok ? at : tally.LastSuccess
            )
            {
                Outcome = outcome,
                At = at,
            };
            member = member with { Tallies = member.Tallies.SetItem((int)endpoint, counted) };
            var after = before with { At = at, Members = before.Members.SetItem(index, member) };

            // Every round has a /stat request, whatever its outcome.
            return endpoint == Endpoint.Stat || outcome != Outcome.Ok ? after.DropStale() : after;
        }

        /// <summary>Carries a cluster's state (counters, first-seen times, voters) over to a new
        /// configuration.</summary>
        /// <param name="initial">An empty snapshot with the new settings.</param>
        /// <param name="isSameCluster">True to keep the state even if the members changed, as with DNS
        /// discovery.</param>
        /// <returns>Null if most members differ, which means a different cluster with the same name.</returns>
        public ClusterSnapshot? CarryOverTo(ClusterSnapshot initial, bool isSameCluster = false)
        {
            var stayed = initial.Members.Count(member =>
                before.Members.Any(previous => (previous.Name, previous.Address) == (member.Name, member.Address))
            );
            isSameCluster |=
                (initial.Settings.Role is LoneSidecar) == (before.Settings.Role is LoneSidecar)
                && stayed * 2 >= Math.Max(before.Members.Length, initial.Members.Length);
            if (initial.Cluster != before.Cluster || !isSameCluster)
            {
                return null;
            }

            return ClusterSnapshot.Records.Aggregate(before with { Settings = initial.Settings }, (snapshot, record) =>
                record.CarryOver(snapshot, initial)
            );
        }
    }

    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Drops the values that were not read again within StaleAfter intervals.</summary>
        internal ClusterSnapshot DropStale() =>
            ClusterSnapshot.Records.Aggregate(snapshot, (before, record) => record.DropStale(before));

        /// <summary>Drops the switches and the lists of abnormal disks before they are stale.</summary>
        internal ClusterSnapshot WithoutLists() =>
            snapshot.UpdateSwitches(_ => true, entry => entry with { Reading = null, ReadAt = null }) with
            {
                Disks = snapshot.Disks.WithLists(snapshot.Disks.Lists.Clear(), snapshot.At, snapshot.HostChunks),
            };
    }

    /// <summary>Finalizes the snapshot of a one-off check. A peer that was inactive in every poll counts as inactive,
    /// and interrupted reads count as attempted, so that the analysis reports the missing data.</summary>
    public static ClusterSnapshot EndOneOffCheck(ClusterSnapshot before)
    {
        var ended = before with
        {
            Disks = before.Disks.WithOldRepairs(),
            Inactive = before.Inactive.ToImmutableDictionary(
                run => run.Key,
                run => run.Value with { Before = run.Value.Before ?? false }
            ),
        };
        ended = ended.Reads.WasAttempted(Endpoint.Config) ? ended : ended.ApplyQuorum(null);
        return ended.Reads.WasAttempted(Endpoint.Disks) ? ended : ended.Apply(new Dictionary<DiskState, DiskList>());
    }
}
