using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Finds why a repair or drop does not advance, with the remediation.</summary>
internal static class RepairCauses
{
    public static IEnumerable<Fault> FindSwitchedOff(ConditionAnalysis analysis) =>
        analysis
            .FindHolding(ConditionKind.RepairOffWithBrokenDisks)
            .Select(found => new Fault(
                Messages.RepairOff(found.Subject.Task),
                new RemediationStep(RemediationAction.EnableSwitch, found.Subject.Task)
            )
            {
                CanCause = condition =>
                    condition.Subject.Task.Length == 0 || condition.Subject.Task == found.Subject.Task,
            });

    public static IEnumerable<Fault> FindWithoutTarget(ConditionAnalysis analysis)
    {
        var full = GetIdcs(ConditionKind.RepairHasNoTarget);
        var crowded = GetIdcs(ConditionKind.RepairLacksHost).Except(full);
        return
        [
            .. full.Select(idc => Of(analysis, idc, Messages.NoChunkForRepair(idc), RemediationAction.AddDisks)),
            .. crowded.Select(idc => Of(analysis, idc, Messages.NoHostForRepair(idc), RemediationAction.AddHost)),
        ];

        IEnumerable<string> GetIdcs(ConditionKind kind) =>
            analysis.FindHolding(kind).Select(found => found.Subject.Idc);
    }

    /// <summary>Finds IDCs with fewer disks than the widest code mode needs, and names a lost disk if known.</summary>
    public static IEnumerable<Fault> FindTooFewDisks(ConditionAnalysis analysis) =>
        from idc in analysis.Storage.Statistics?.Blobnodes?.Idcs ?? []
        let mode = analysis.Snapshot.WidestCodeMode
        where idc.Available < mode?.HostsPerIdc && analysis.Holds(ConditionKind.NoSpareDisk, new(Idc: idc.Idc))
        let tooFew = Messages.TooFewDisks(idc.Idc, idc.Available, mode!.HostsPerIdc, mode!.Name)
        let lost = analysis.Snapshot.Disks.Disks.FirstOrDefault(disk => disk.IsUnderWay && disk.Disk.Idc == idc.Idc)
        let what = lost is null ? tooFew : Messages.WithoutDisk(lost.Disk.Id, tooFew)
        select Of(analysis, idc.Idc, what, RemediationAction.AddDisks);

    /// <summary>Up to CubeFS v3.5.0, a drop without a target disk locks one volume after another.</summary>
    public static IEnumerable<Fault> FindDropsWithoutTarget(ConditionAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var full = (analysis.Storage.Statistics?.Blobnodes?.Idcs ?? [])
            .Where(idc => analysis.Storage.FindReserve(idc.Idc)?.Usable == 0)
            .Select(idc => idc.Idc);
        var crowded = DiskFacts
            .GetRepairTargets(analysis.Storage, TaskReading.DiskDrop)
            .Where(target => target.Hosts == 0)
            .Select(target => target.Disk.Idc);
        var isOn = snapshot.Switches.Any(entry => entry is { Key: TaskReading.DiskDrop, State: SwitchState.Enabled });
        return full.Union(crowded)
            .Where(idc =>
                analysis.Holds(ConditionKind.DropStalled)
                && snapshot.Disks.Disks.Any(disk => disk.IsDropping && disk.Disk.Idc == idc)
            )
            .Select(idc => new Fault(
                Messages.NoRoomForDrop(idc),
                [
                    .. isOn ? (RemediationStep[])[new(RemediationAction.DisableSwitch, TaskReading.DiskDrop)] : [],
                    new(full.Contains(idc) ? RemediationAction.AddDisks : RemediationAction.AddHost, idc),
                ]
            ));
    }

    public static IEnumerable<Fault> FindDeadScheduler(ConditionAnalysis analysis)
    {
        if (!analysis.Holds(ConditionKind.SchedulerLeaderDown))
        {
            return [];
        }
        var isRunning = analysis.Services.FindLeadingSchedulers().Any(analysis.Services.IsVerified);
        var steps = HostCauses.Revive(
            analysis,
            analysis
                .Services.FindLeadingSchedulers()
                .Union(analysis.Services.Hosts.GetUnavailable(ServiceRecord.Scheduler))
        );
        return
        [
            new(
                analysis.Services.FindLeadingSchedulers().Any(host => host.Liveness == Liveness.Hung)
                    ? Messages.SchedulerHung
                    : Messages.SchedulerDown,
                !steps.IsEmpty
                    ? steps
                    : [new(isRunning ? RemediationAction.RestartScheduler : RemediationAction.StartScheduler)]
            )
            {
                CanCause = condition => condition.Subject.Task is "" or ServiceRecord.Scheduler,
            },
        ];
    }

    public static IEnumerable<Fault> FindWaitingDrops(ConditionAnalysis analysis) =>
        ProgressFacts
            .GetDisksInProgress(analysis.Storage)
            .Where(disk => disk.AwaitedVolumes > 0)
            .Take(1)
            .Select(disk => new Fault(
                disk.AwaitedVolumes == 1
                    ? Messages.DropWaitsForOne(disk.Disk)
                    : Messages.DropWaits(disk.Disk, disk.AwaitedVolumes),
                RemediationStep.Wait(Messages.WaitForVolumeRelease)
            ));

    /// <summary>A faulty target explains a stalled job. Otherwise suggests a scheduler restart, but only while the
    /// quorum works: a scheduler cannot start without it.</summary>
    public static IEnumerable<Fault> FindStalled(ConditionAnalysis analysis)
    {
        var stalled = ProgressFacts
            .GetDisksInProgress(analysis.Storage)
            .Where(disk => ProgressFacts.IsStalled(analysis.Storage, disk))
            .OrderBy(disk => disk.Task != TaskReading.DiskRepair)
            .ToList();
        if (stalled is not [var first, ..] || analysis.Snapshot.LinearizableReadUp is not true)
        {
            return [];
        }
        RemediationStep[] restart = analysis.Clients.IsKafkaUnavailable is true
            ? [new(RemediationAction.StartKafka), new(RemediationAction.RestartScheduler)]
            : [new(RemediationAction.RestartScheduler)];
        return
        [
            new(
                first.Task == TaskReading.DiskRepair
                    ? Messages.RepairOfStalled(first.Disk)
                    : Messages.DropOfStalled(first.Disk),
                MendTargets(analysis, [.. stalled.SelectMany(disk => disk.Jobs)]) is [_, ..] steps
                    ? steps
                    : [.. restart]
            ),
        ];
    }

    /// <summary>The steps for those targets of these jobs that are slow, hung or down.</summary>
    private static ImmutableArray<RemediationStep> MendTargets(ConditionAnalysis analysis, List<DiskJob> jobs)
    {
        var hosts = analysis.Services.Hosts.Unhealthy.Where(host =>
            host.IsBlobnode && jobs.Exists(job => job.TargetHost == host.Url)
        );
        ImmutableArray<string> devices =
        [
            .. from found in analysis.Storage.Health.Unhealthy
            where
                found.Health is DiskHealth.Slow or DiskHealth.Hung
                && jobs.Exists(job => job.TargetDisk == found.Disk.Id)
            select $"{found.Disk.HostName}:{found.Disk.Path}",
        ];
        var steps = HostCauses.Revive(analysis, hosts);
        return devices.IsEmpty ? steps : steps.Add(new(RemediationAction.CheckDevice, devices));
    }

    /// <summary>Creates the fault for an IDC without repair capacity. The remediation adds hardware only if there is no
    /// failed blobnode to bring back.</summary>
    private static Fault Of(ConditionAnalysis analysis, string idc, Message what, RemediationAction action)
    {
        var revive = HostCauses.Revive(
            analysis,
            analysis.Services.FindFailedBlobnodes().Where(host => host.Idc == idc)
        );
        return new(
            what,
            [
                .. OpenDisks(analysis, idc),
                .. revive.IsEmpty ? [new(action, idc)] : revive,
                .. analysis
                    .Snapshot.Disks.Disks.Where(disk =>
                        disk.State is DiskState.Broken or DiskState.Repairing && disk.Disk.Idc == idc
                    )
                    .Take(1)
                    .Select(disk => new RemediationStep(RemediationAction.FollowRepair, $"{disk.Disk.Id}")),
            ]
        )
        {
            Idcs = [idc],
        };
    }

    /// <summary>The step that makes an IDC's read-only disks with free chunks writable; empty if it has none.</summary>
    public static IEnumerable<RemediationStep> OpenDisks(ConditionAnalysis analysis, string idc)
    {
        var snapshot = analysis.Snapshot;
        // clustermgr also lists a disk that is being dropped as read-only.
        ImmutableArray<string> closed =
        [
            .. (snapshot.HostChunks?.Hosts.Values ?? [])
                .Where(host => host.Idc == idc && !analysis.Services.Hosts.UnusableBlobnodes.Contains(host.Host))
                .SelectMany(host => host.Listed)
                .Where(disk =>
                    disk is { IsReadonly: true, Free: > 0 }
                    && !snapshot.Disks.Disks.Any(record => record.Disk.Id == disk.Id)
                )
                .OrderBy(disk => disk.Id)
                .Select(disk => $"{disk.Id}"),
        ];
        return closed.IsEmpty ? [] : [new(RemediationAction.OpenDisks, closed)];
    }
}
