using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources;

/// <summary>The updates that concern every source: request counters, stale values, and a changed
/// configuration.</summary>
public static class SnapshotUpdates
{
    /// <summary>A request that a new process has not sent by then is no longer needed. This is shorter than the delay
    /// of StaleData.</summary>
    private static readonly TimeSpan FirstTriedWithin = TimeSpan.FromMinutes(2);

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

            var (settings, members) = (
                initial.Settings,
                before.Members.ToDictionary(member => (member.Name, member.Address))
            );
            return before with
            {
                Settings = settings,
                Sidecars = settings.Role is not SidecarWithPeers ? [] : before.Sidecars,
                Members =
                [
                    .. initial.Members.Select(member =>
                        members.GetValueOrDefault((member.Name, member.Address), member)
                    ),
                ],
                Switches =
                [
                    .. before.Switches.Zip(initial.Switches, (entry, anew) =>
                        entry with
                        {
                            Expected = anew.Expected,
                            AnsweredAt = null,
                        }
                    ),
                ],
                Scheduler = settings.SchedulerInterval > TimeSpan.Zero ? before.Scheduler : SchedulerRecord.None,
                Hosts = before.Hosts.Select(host => settings.Probes ? host : host with { Probes = ProbeHistory.None }),
                Access = before.Access.CarryOverTo(initial.Access),
                DiskIo = settings.MeasuresDisks ? before.DiskIo : DiskIoRecords.None,
                VolumeScan = settings.VolumeScanInterval > TimeSpan.Zero ? before.VolumeScan : null,
                // The new collector has no cached unit lists, so force a recount.
                LostUnits = before.LostUnits with
                {
                    Disks = [],
                },
                Canaries =
                [
                    .. initial.Canaries.Select(canary =>
                        before.Canaries.FirstOrDefault(known => known.Access == canary.Access) ?? canary
                    ),
                ],
            };
        }
    }

    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Drops the values that were not read again within StaleAfter intervals.</summary>
        internal ClusterSnapshot DropStale()
        {
            var (settings, disks, services) = (snapshot.Settings, snapshot.Disks, snapshot.Services.Services);
            snapshot = snapshot.UpdateSwitches(IsStaleSwitch, entry => entry with { Reading = null, ReadAt = null });
            if (!snapshot.Unread.IsEmpty)
            {
                TimeSpan[] intervals =
                [
                    HostChunks.ScanInterval,
                    settings.TaskInterval,
                    settings.DiskInterval,
                    settings.ServiceInterval,
                    settings.SchedulerInterval,
                ];
                var retriedWithin = intervals.Max() + TimeSpan.FromMinutes(1);
                snapshot = snapshot with
                {
                    Unread = snapshot.Unread.RemoveAll(source =>
                        snapshot.At > (source.At + retriedWithin ?? snapshot.BeganAt + FirstTriedWithin)
                    ),
                };
            }
            // Allow for the duration of the next scan, assuming that it takes as long as the last one.
            if (
                snapshot.HostChunks is { } chunks
                && IsStale(chunks.At, HostChunks.ScanInterval + (chunks.At - chunks.BeganAt))
            )
            {
                snapshot = snapshot with { HostChunks = null };
            }

            if (
                snapshot.VolumeScan is { } scan
                && IsStale(scan.At, settings.VolumeScanInterval + (scan.At - scan.BeganAt))
            )
            {
                snapshot = snapshot with { VolumeScan = null };
            }

            if (
                disks.Lists.Keys.Where(state => IsStale(disks.Lists[state].ReadAt, settings.DiskInterval)).ToList()
                is [_, ..] lists
            )
            {
                snapshot = snapshot with
                {
                    Disks = disks.WithLists(disks.Lists.RemoveRange(lists), snapshot.At, snapshot.HostChunks),
                };
            }

            if (
                services.Keys.Where(name => IsStale(services[name].ReadAt, settings.ServiceInterval)).ToList()
                is [_, ..] names
            )
            {
                snapshot = snapshot.WithServices(services.RemoveRange(names));
            }

            if (IsStale(snapshot.Scheduler.Errors?.ReadAt, settings.SchedulerInterval))
            {
                snapshot = snapshot with { Scheduler = snapshot.Scheduler with { Errors = null } };
            }

            if (IsStale(snapshot.Scheduler.Work?.ReadAt + SchedulerWork.Interval, settings.SchedulerInterval))
            {
                snapshot = snapshot with { Scheduler = snapshot.Scheduler with { Work = null } };
            }

            return IsStale(snapshot.Scheduler.ReadAt, settings.SchedulerInterval)
                ? snapshot with
                {
                    Scheduler = snapshot.Scheduler with { Reading = null, ReadAt = null },
                }
                : snapshot;

            bool IsStale(DateTimeOffset? readAt, TimeSpan interval) =>
                readAt < snapshot.At - (settings.StaleAfter * interval);

            // One more interval lets a sidecar's series outlast an outage of a minute, and the election after it.
            bool IsStaleSwitch(SwitchRecord entry) =>
                IsStale(
                    entry.ReadAt
                        + (
                            settings.Role is SidecarWithPeers && snapshot.LinearizableReadUp is false
                                ? settings.TaskInterval
                                : default
                        ),
                    settings.TaskInterval
                );
        }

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
        ended = ended.SwitchesAttempted ? ended : ended.ApplyQuorum(null);
        return ended.DisksAttempted ? ended : ended.Apply(new Dictionary<DiskState, DiskList>());
    }
}
