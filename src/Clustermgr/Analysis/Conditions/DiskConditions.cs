using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about the disks of each IDC: expired disks, spare disks and room for
/// repairs.</summary>
internal static class DiskConditions
{
    public static IEnumerable<Condition> Find(DiskAnalysis analysis) =>
        [
            .. FindRepairsWithoutTarget(analysis),
            .. FindExpiredDisks(analysis),
            .. FindDisksNotReplaced(analysis.Snapshot, analysis.Snapshot.Disks, analysis.Snapshot.Hosts),
            .. FindUnitsLeftBehind(analysis.Snapshot.Disks),
            .. FindReservesLow(analysis),
            .. FindIdcsWithoutSpareHost(analysis),
            .. FindIdcsWithoutSpareDisk(analysis),
        ];

    /// <summary>Whether the disks of each failed blobnode would be counted.</summary>
    public static bool AreHostsKnown(DiskAnalysis analysis) =>
        analysis.Statistics is not (null or { IsUncounted: true, Blobnodes: null })
        && !analysis.Services.Hosts.IsAnyUnknown(ServiceRecord.Blobnode);

    /// <summary>A repair can move a volume unit only to a writable disk on a live host in the same IDC, and the volume
    /// must not use that host yet. The RepairLacksHost alert also checks for progress, which proves that a host
    /// exists.</summary>
    private static IEnumerable<Condition> FindRepairsWithoutTarget(DiskAnalysis analysis)
    {
        var disks = analysis.Snapshot.Disks;
        var isKnown =
            analysis.Snapshot.HostChunks is not null
            && disks is { ReadAt: not null, FirstCut: not <= DiskState.Repairing };
        var needed = disks
            .Disks.Where(disk =>
                disk.State is DiskState.Broken or DiskState.Repairing && analysis.FindReserve(disk.Disk.Idc) is not null
            )
            .GroupBy(disk => disk.Disk.Idc, disk => disks.Progress.GetValueOrDefault(disk.Disk.Id)?.Left)
            .ToList();
        return
        [
            .. ConditionKind.RepairHasNoTarget.DecideEach(
                isKnown && needed.TrueForAll(idc => idc.All(units => units is not null)),
                needed
                    .Where(idc => analysis.FindReserve(idc.Key)!.Usable < idc.Sum())
                    .Select(idc => new Finding(
                        new(Idc: idc.Key),
                        $"{idc.Key} has fewer usable chunks than its broken disks need.",
                        "They are repaired within their IDC."
                    ))
            ),
            .. ConditionKind.RepairLacksHost.DecideEach(
                isKnown,
                DiskFacts
                    .GetRepairTargets(analysis)
                    .Where(target => target.Hosts == 0)
                    .GroupBy(
                        target => target.Disk.Idc,
                        target =>
                            $"Disk {target.Disk.Id} has no repair target: all other hosts with room hold units of its volumes."
                    )
                    .Select(idc => new Finding(
                        new(Idc: idc.Key),
                        [.. idc, "Broken disks are repaired within their IDC."]
                    ))
            ),
        ];
    }

    /// <summary>Finds disks that send no heartbeat, and names their failed hosts and any unloaded disks.</summary>
    private static IEnumerable<Condition> FindExpiredDisks(DiskAnalysis analysis)
    {
        return ConditionKind.DisksSilent.DecideEach(
            isKnown: AreHostsKnown(analysis) && !analysis.IsExpiryInDoubt,
            from row in DiskFacts.Idcs(analysis.Statistics)
            let disks = analysis.CountExpired(row.Type, row.Idc) ?? 0
            let idc = row.Idc.Idc
            where disks > 0
            select new Finding(
                new(Idc: idc, Task: row.Type),
                [
                    $"{Pluralizer.Count(disks, $"{row.Type} disk")} in {idc} {(disks == 1 ? "sends" : "send")} no heartbeat.",
                    .. row.Type == ServiceRecord.Blobnode ? DescribeBlobnodes(idc) : [],
                ]
            )
        );

        IEnumerable<Sentence> DescribeBlobnodes(string idc) =>
            analysis
                .Services.Hosts.LostDisks.Where(lost => lost.Host.Idc == idc)
                .Take(Finding.MaxNames)
                .Select(lost => new Sentence($"{lost.Host.Url} runs without disk {lost.Disk.Id} ({lost.Disk.Path})."))
                .Concat(
                    HostConditions.Describe(
                        analysis.Services.Hosts.GetUnavailable(ServiceRecord.Blobnode).Where(host => host.Idc == idc)
                    )
                );
    }

    private static IEnumerable<Condition> FindDisksNotReplaced(
        ClusterSnapshot snapshot,
        DiskRecords disks,
        HostRecords hosts
    ) =>
        ConditionKind.DiskNotReplaced.DecideEach(
            isKnown: disks.ReadAt is not null && !(disks.FirstCut <= DiskState.Repaired),
            from record in Replacements.FindMissing(snapshot)
            // A blobnode that was unregistered is gone for good.
            where hosts.Find(record.Disk.Host) is not null || !hosts.All.Any(host => host.IsBlobnode)
            select new Finding(
                new(Disk: $"{record.Disk.Id}"),
                $"{record.Disk.Host} {record.Disk.Path} in {record.Disk.Idc} was repaired and not replaced.",
                disks.Progress.GetValueOrDefault(record.Disk.Id) switch
                {
                    null => "The disk may not be empty: do not pull it yet.",
                    { IsDone: true } => "It is empty and may be pulled.",
                    { Left: var left } => $"{left} units of volumes are still on it: do not pull it.",
                }
            )
        );

    private static IEnumerable<Condition> FindUnitsLeftBehind(DiskRecords disks) =>
        ConditionKind.UnitsLeftBehind.DecideEach(
            isKnown: disks.ReadAt is not null && !disks.Truncated,
            from record in disks.Disks
            let units = disks.Progress.GetValueOrDefault(record.Disk.Id)?.Left ?? 0
            where !record.IsUnderWay && units > 0
            select new Finding(
                new(Disk: $"{record.Disk.Id}"),
                $"Disk {record.Disk.Id} is {record.State.Name}, and has {Pluralizer.Count(units, "unit")} of volumes.",
                "No task is migrating them: do not pull the disk."
            )
        );

    private static IEnumerable<Condition> FindIdcsWithoutSpareHost(DiskAnalysis analysis) =>
        ConditionKind.HostsNeeded.DecideEach(
            isKnown: true,
            from spare in DiskFacts.GetSpareHosts(analysis)
            where spare.Hosts <= 0
            let mode = analysis.Snapshot.WidestCodeMode!
            let hosts = analysis.Snapshot.HostChunks!.Hosts.Values.Where(host => host.Idc == spare.Idc).ToList()
            let down = hosts.Count(host => analysis.Services.Hosts.UnusableBlobnodes.Contains(host.Host))
            let usable = mode.HostsPerIdc + spare.Hosts
            select new Finding(
                new(Idc: spare.Idc),
                $"{spare.Idc} has {Pluralizer.Count(usable, "live blobnode")} with free chunks, "
                    + $"and {mode.Name} needs {mode.HostsPerIdc}.",
                spare.Hosts == 0 ? "Losing one stops all writes." : "That stops all writes.",
                down > 0 ? $"Start the {Pluralizer.Count(down, "blobnode")} that {(down == 1 ? "is" : "are")} down."
                    : hosts.Count > usable ? "Add disks to those that are full or read-only, or add a blobnode."
                    : "Add a blobnode."
            )
        );

    /// <summary>Without host_aware, a stripe needs one disk per unit.</summary>
    private static IEnumerable<Condition> FindIdcsWithoutSpareDisk(DiskAnalysis analysis)
    {
        if (
            analysis is not { Statistics: { } statistics, Snapshot: { WidestCodeMode: { } mode, HostChunks: not null } }
        )
        {
            return [ConditionKind.NoSpareDisk.Unknown];
        }

        var idcs = statistics.Blobnodes?.Idcs ?? [];
        return ConditionKind.NoSpareDisk.DecideEach(
            isKnown: true,
            from idc in idcs
            where idcs.Length == mode.Azs && idc.Available > 0 && idc.Available <= mode.HostsPerIdc
            where !DiskFacts.GetSpareHosts(analysis).Any()
            select new Finding(
                new(Idc: idc.Idc),
                $"{idc.Idc} has no spare disk: {Pluralizer.Count(idc.Available!.Value, "disk", "is")} writable, "
                    + $"and {mode.Name} needs {mode.HostsPerIdc}."
            )
        );
    }

    /// <summary>An early warning for RepairHasNoTarget, which pages only after a disk has broken.</summary>
    private static IEnumerable<Condition> FindReservesLow(DiskAnalysis analysis) =>
        ConditionKind.RepairReserveLow.DecideEach(
            isKnown: analysis.Snapshot.HostChunks is not null,
            from idc in analysis.Reserves
            where idc.Usable < idc.LargestHost
            select new Finding(
                new(Idc: idc.Idc),
                $"{idc.Idc} has no room to repair a failure of its largest host.",
                "Add disks before one breaks."
            )
        );
}
