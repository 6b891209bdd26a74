namespace Clustermgr.Analysis.Conditions;

/// <summary>Disks that are broken, silent or not replaced, and whether their data has a place to go.</summary>
internal static class DiskConditions
{
    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var figures = analysis.Snapshot.GetLeaderFigures();
        return
        [
            FindDiskBroken(analysis, figures),
            .. FindRepairWithoutTarget(analysis),
            .. FindExpiredDisks(analysis.Snapshot, figures),
            .. FindDisksNotReplaced(analysis.Snapshot),
            .. FindUnitsLeftBehind(analysis.Snapshot.Disks),
            .. FindReservesLow(analysis.Snapshot),
            .. FindIdcsWithoutSpareDisk(analysis, figures),
        ];
    }

    /// <summary>While a repair has begun that has not moved any unit yet, it is unknown whether it is under way: an
    /// alert goes on, and none begins.</summary>
    private static Condition FindDiskBroken(ClusterAnalysis analysis, StatReading? figures)
    {
        var snapshot = analysis.Snapshot;
        var broken = ClusterFacts.GetBroken(snapshot).ToList();
        var repairing = snapshot.Disks.Disks.Where(disk => disk.State == DiskState.Repairing).ToList();
        var waits = repairing.Exists(disk =>
            snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id) is { Left: > 0, Done: 0 }
        );
        return ConditionKind.DiskBroken.Decide(
            broken.Count > 0 ? true
                : figures is null || waits ? null
                : false,
            () =>
                "Broken disks: "
                + string.Concat(
                    broken.Select(row => $"{Pluralizer.Count(row.Disks, $"{row.Type} disk")} in {row.Idc}. ")
                )
                + (
                    FindRepairSwitch(snapshot) is { } state and not SwitchState.Enabled
                        ? $"disk_repair is {LabelNames.ToLabel(state)}, so they are not repaired. "
                        : ""
                )
                + string.Concat(
                    snapshot
                        .Disks.Disks.Where(disk => disk.State == DiskState.Broken)
                        .Select(disk => $"Disk {disk.Disk.Id} is {disk.Disk.Path} on {disk.Disk.Host}. ")
                        .Concat(
                            snapshot.BrokenShardnodeDisks.Select(disk =>
                                $"Disk {disk.Id} of the shardnodes is {disk.Path} on {disk.Host}. "
                            )
                        )
                        .Take(ConditionText.MaxNames)
                )
                + (
                    repairing.Find(disk => snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id)?.Done > 0) is { } now
                        ? $"One disk is repaired at a time, now disk {now.Disk.Id}."
                        : ""
                )
        );
    }

    /// <summary>Null while it was not read, and without blobnodes.</summary>
    private static SwitchState? FindRepairSwitch(ClusterSnapshot snapshot) =>
        ClusterFacts.GetBroken(snapshot).Any(row => row.Type == "blobnode")
        && snapshot.Switches.FirstOrDefault(entry => entry.Key == TaskReading.DiskRepair) is { Reading: { } reading }
            ? TaskSwitches.GetState(TaskReading.DiskRepair, reading)
            : null;

    /// <summary>A unit can only move to a normal, writable disk of a live host in the same IDC that its volume does not
    /// use. Of the second condition the rule asks whether units move: then there is a host, whatever the numbers
    /// say.</summary>
    private static IEnumerable<Condition> FindRepairWithoutTarget(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var usable = snapshot
            .HostChunks?.GetReserves(snapshot.Hosts.UnusableBlobnodes)
            .ToDictionary(idc => idc.Idc, idc => idc.Usable, StringComparer.Ordinal);
        var isKnown =
            usable is not null && snapshot.Disks is { ReadAt: not null, FirstCut: not <= DiskState.Repairing };
        // Of a disk whose units cannot be read it is not known how many chunks it needs.
        var needed = snapshot
            .Disks.Disks.Where(disk =>
                disk.State is DiskState.Broken or DiskState.Repairing
                && snapshot.HostChunks?.Knows(disk.Disk.Idc) is true
            )
            .GroupBy(
                disk => disk.Disk.Idc,
                disk => snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id)?.Left,
                StringComparer.Ordinal
            )
            .ToList();
        return
        [
            .. ConditionKind.RepairHasNoTarget.DecideEach(
                isKnown && needed.TrueForAll(idc => idc.All(units => units is not null)),
                needed
                    .Where(idc => usable!.GetValueOrDefault(idc.Key) < idc.Sum())
                    .Select(idc => new Finding(
                        new(Idc: idc.Key),
                        $"{idc.Key} has fewer usable chunks than its broken disks need. They are repaired within their "
                            + "IDC."
                    ))
            ),
            .. ConditionKind.RepairLacksHost.DecideEach(
                isKnown,
                ClusterFacts
                    .GetRepairTargets(analysis)
                    .Where(target => target.Hosts == 0)
                    .GroupBy(target => target.Disk.Idc, target => $"Disk {target.Disk.Id}", StringComparer.Ordinal)
                    .Select(idc => new Finding(
                        new(Idc: idc.Key),
                        ConditionText.Each(
                            idc,
                            "lacks a host: every other one with room already holds a unit of its volumes"
                        ) + "Broken disks are repaired within their IDC."
                    ))
            ),
        ];
    }

    /// <summary>The rule asks how many there are; this names their hosts, and the disks that are lost.</summary>
    private static IEnumerable<Condition> FindExpiredDisks(ClusterSnapshot snapshot, StatReading? figures)
    {
        return ConditionKind.DisksSilent.DecideEach(
            isKnown: figures is not null && !snapshot.Hosts.IsAnyUnknown(ServiceRecord.Blobnode),
            ClusterFacts
                .Idcs(figures)
                .Where(row => row.Idc.Silent > 0)
                .Select(row => new Finding(
                    new(Idc: row.Idc.Idc, Task: row.Type),
                    $"{Pluralizer.Count(row.Idc.Silent!.Value, $"{row.Type} disk")} in {row.Idc.Idc} "
                        + $"{(row.Idc.Silent == 1 ? "sends" : "send")} no heartbeat. "
                        + (
                            row.Type == ServiceRecord.Blobnode
                                ? DescribeBlobnodes(row.Idc.Idc)
                                : ConditionText.Each(GetShardnodes(row.Idc.Idc), "has an expired heartbeat")
                        )
                ))
        );

        string DescribeBlobnodes(string idc) =>
            string.Concat(
                snapshot
                    .GetLostDisks()
                    .Where(lost => lost.Host.Idc == idc)
                    .Take(ConditionText.MaxNames)
                    .Select(lost => $"{lost.Host.Url} runs without disk {lost.Disk.Id} ({lost.Disk.Path}). ")
            ) + HostConditions.Describe(snapshot.Hosts.GetOut(ServiceRecord.Blobnode).Where(host => host.Idc == idc));

        IEnumerable<string> GetShardnodes(string idc) =>
            (snapshot.Services.Services.GetValueOrDefault("shardnode")?.Offline ?? [])
                .Where(host => host.Idc == idc)
                .Select(host => host.Host)
                .Take(ConditionText.MaxNames);
    }

    private static IEnumerable<Condition> FindDisksNotReplaced(ClusterSnapshot snapshot)
    {
        var disks = snapshot.Disks;
        return ConditionKind.DiskNotReplaced.DecideEach(
            isKnown: disks.ReadAt is not null && !(disks.FirstCut <= DiskState.Repaired),
            disks
                .Disks.Where(disk =>
                    disk.IsRepaired && disks.Replaced.TryGetValue(disk.Disk.Id, out var isReplaced) && !isReplaced
                )
                .Select(disk => new Finding(
                    new(Disk: $"{disk.Disk.Id}"),
                    $"{disk.Disk.Host} {disk.Disk.Path} in {disk.Disk.Idc} was repaired and not replaced. "
                        + disks.Progress.GetValueOrDefault(disk.Disk.Id) switch
                        {
                            null => "Whether it is empty is not known: do not pull it yet.",
                            { IsDone: true } => "It is empty and may be pulled.",
                            { Left: var left } => $"{left} units of volumes are still on it: do not pull it.",
                        }
                ))
        );
    }

    private static IEnumerable<Condition> FindUnitsLeftBehind(DiskRecords disks) =>
        ConditionKind.UnitsLeftBehind.DecideEach(
            isKnown: disks.ReadAt is not null && !disks.Truncated,
            disks
                .Disks.Where(disk => !disk.IsUnderWay && disks.Progress.GetValueOrDefault(disk.Disk.Id)?.Left > 0)
                .Select(disk => (disk.Disk, disk.State, disks.Progress[disk.Disk.Id].Left))
                .Select(one => new Finding(
                    new(Disk: $"{one.Disk.Id}"),
                    $"Disk {one.Disk.Id} is {one.State.Name}, and has {Pluralizer.Count(one.Left, "unit")} of "
                        + "volumes. No task is migrating them: do not pull the disk."
                ))
        );

    /// <summary>Without host_aware a stripe needs as many disks as it has units; with it, NoSpareHost says
    /// more.</summary>
    private static IEnumerable<Condition> FindIdcsWithoutSpareDisk(ClusterAnalysis analysis, StatReading? figures)
    {
        var mode = analysis.Snapshot.WidestCodeMode;
        var isKnown = figures is not null && mode is not null && analysis.Snapshot.HostChunks is not null;
        var idcs = figures?.Blobnodes?.Idcs ?? [];
        var scarce =
            isKnown && idcs.Length == mode!.Azs
                ? idcs.RemoveAll(idc => !(idc.Available > 0 && idc.Available <= mode.HostsPerIdc))
                : [];
        return ConditionKind.NoSpareDisk.DecideEach(
            isKnown,
            (scarce.IsEmpty || ClusterFacts.GetSpareHosts(analysis).Any() ? [] : scarce).Select(idc => new Finding(
                new(Idc: idc.Idc),
                $"{idc.Idc} has no spare disk: {Pluralizer.Count(idc.Available!.Value, "disk", "is")} "
                    + $"writable, and {mode!.Name} needs {mode.HostsPerIdc}."
            ))
        );
    }

    /// <summary>RepairHasNoTarget pages once a disk is broken.</summary>
    private static IEnumerable<Condition> FindReservesLow(ClusterSnapshot snapshot) =>
        ConditionKind.RepairReserveLow.DecideEach(
            isKnown: snapshot.HostChunks is not null,
            (snapshot.HostChunks?.GetReserves(snapshot.Hosts.UnusableBlobnodes) ?? [])
                .Where(idc => idc.Usable < idc.LargestHost)
                .Select(idc => new Finding(
                    new(Idc: idc.Idc),
                    $"If the largest host in {idc.Idc} failed, its data would not fit on the others. Add disks before one "
                        + "breaks."
                ))
        );
}
