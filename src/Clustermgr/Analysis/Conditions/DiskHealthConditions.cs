using Clustermgr.Analysis.Disks;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Scheduler;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about single disks that are hung, slow, corrupt or failed.</summary>
internal static class DiskHealthConditions
{
    /// <summary>Keeps a disk condition true long enough to be scraped and to page. The repair of a nearly empty disk
    /// takes only seconds, and a hung disk may fail immediately.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(1.5);

    /// <summary>DiskBroken resolves once a repair has made progress for this long.</summary>
    public static readonly TimeSpan RepairProvenAfter = TimeSpan.FromMinutes(15);

    /// <summary>DiskHung is unknown for up to this long after startup, so a firing alert does not resolve too
    /// early.</summary>
    private static readonly TimeSpan MeasuredWithin = TimeSpan.FromMinutes(4);

    public static IEnumerable<Condition> Find(DiskAnalysis analysis)
    {
        var (snapshot, health) = (analysis.Snapshot, analysis.Health);
        var isMeasured =
            !snapshot.Settings.MeasuresDisks
            || (
                snapshot.LastHostChunks is not null
                && (snapshot.At - snapshot.DiskIo.BeganAt >= MeasuredWithin || !health.MayHaveMissedHang)
            );
        var unrepaired = snapshot
            .Disks.Disks.Where(disk => disk.State is DiskState.Broken or DiskState.Repairing)
            .Select(record => record.Disk)
            .Concat(health.Get(DiskHealth.Failed))
            .ToList();
        var wasHung = FindRecentFailures(snapshot).Where(disk => IsBriefHang(analysis, disk)).ToList();
        var hung = health.Get(DiskHealth.Hung).ToList();
        var suspect = health.Get(DiskHealth.Suspect).ToList();
        return
        [
            FindBroken(analysis),
            ConditionKind.DiskRepairing.Decide(unrepaired.Count > 0, () => Describe(unrepaired, "is not repaired yet")),
            ConditionKind.DiskHung.Decide(hung.Count + wasHung.Count > 0, isMeasured, () =>
                [
                    .. Describe(hung, "is hung", Messages.DiskHung),
                    .. Describe(wasHung.Select(record => record.Disk), "was hung, and is marked broken"),
                ]
            ),
            ConditionKind.DiskSuspect.Decide(suspect.Count > 0, () => Describe(suspect, "is suspect, and may be hung")),
            .. ConditionKind.ShardRequestsFail.DecideEach(
                isKnown: true,
                analysis
                    .FailingShards.Take(Thresholds.MaxServiceRows)
                    .Select(found => new Finding(
                        new(Host: found.Host.Url, Idc: found.Host.Idc),
                        $"{found.Host.Url} fails far more shard requests than its peers."
                    ))
            ),
            .. ConditionKind.DiskCorrupt.DecideEach(
                isKnown: !snapshot.Settings.MeasuresDisks || snapshot.LastHostChunks is not null,
                health
                    .Get(DiskHealth.Corrupt)
                    .Take(Thresholds.MaxDiskRows)
                    .Select(disk => About(disk, health.GetDamage(disk)!))
            ),
            .. ConditionKind.DiskUntested.DecideEach(
                isKnown: true,
                from found in health.Unhealthy
                where found.IsUntested
                let disk = found.Disk
                select new Finding(
                    new(Host: disk.Host, Idc: disk.Idc, Disk: $"{disk.Id}"),
                    $"Disk {disk.Id} failed before its blobnode restarted.",
                    $"Test {disk.Path} on {disk.Host}, then mark the disk broken, or make it writable.",
                    "Until then, its units count as lost."
                )
            ),
            .. ConditionKind.DiskSlow.DecideEach(
                isKnown: true,
                health
                    .Get(DiskHealth.Slow)
                    .Take(Thresholds.MaxDiskRows)
                    .GroupBy(disk => disk.Host)
                    .SelectMany(disks =>
                        health.AreWholeHost(disks)
                            ? [AboutSlowHost(disks.First())]
                            : disks.Select(disk => About(disk, "is much slower than its peers"))
                    )
            ),
        ];
    }

    /// <summary>The disks that are broken or in repair, plus those that failed within the last 90 seconds.</summary>
    public static IEnumerable<DiskRecord> FindRecentFailures(ClusterSnapshot snapshot) =>
        snapshot.Disks.Disks.Where(disk =>
            disk.State is DiskState.Broken or DiskState.Repairing
            || snapshot.At - snapshot.Disks.FailedAt.GetValueOrDefault(disk.Disk.Id) < MinDuration
        );

    /// <summary>Rounds a large number down, because it grows with every sample and becomes a label value.</summary>
    private static Finding About(DiskReading disk, DiskDamage damage) =>
        DiskHealthRules.IsWidespread(damage)
            ? About(disk, $"has at least {RoundDown(damage.BadShards)} bad shards")
            : About(disk, $"has {CountShards(damage)}", (id, place) =>
                Messages.DiskHas(id, CountShards(damage), place)
            );

    public static Message CountShards(DiskDamage damage) =>
        Message.ForCount(damage.BadShards, "shard", Pluralizer.Count(damage.BadShards, "bad shard"));

    private static Finding About(DiskReading disk, string predicate, Func<ulong, Message, Message>? fact = null) =>
        new(new(Host: disk.Host, Idc: disk.Idc, Disk: $"{disk.Id}"), Describe([disk], predicate, fact));

    private static Finding AboutSlowHost(DiskReading disk) =>
        new(
            new(Host: disk.Host, Idc: disk.Idc),
            new Sentence(
                $"All disks of {disk.Host} are slow.",
                Messages.AllDisksAre(disk.HostName, Message.ForState(LabelNames.ToLabel(DiskHealth.Slow)))
            )
        );

    private static IEnumerable<Sentence> Describe(
        IEnumerable<DiskReading> disks,
        string predicate,
        Func<ulong, Message, Message>? fact = null
    ) =>
        from disk in disks.Take(Finding.MaxNames)
        select new Sentence(
            $"Disk {disk.Id} {predicate}: {disk.Path} on {disk.Host}.",
            fact?.Invoke(disk.Id, Messages.PathOnHost(disk.Path, disk.HostName))
        );

    private static bool IsBriefHang(DiskAnalysis analysis, DiskRecord disk) =>
        analysis.Memory.HungDisks.TryGetValue(disk.Disk.Id, out var hang)
        && analysis.Snapshot.At - hang.Began < MinDuration / 3;

    /// <summary>A disk that has already paged as hung does not page again as broken. A repair that began long before
    /// this exporter started may have been proven since, so the condition is unknown.</summary>
    private static Condition FindBroken(DiskAnalysis analysis)
    {
        var (snapshot, disks) = (analysis.Snapshot, analysis.Snapshot.Disks);
        var recent = FindRecentFailures(snapshot).ToList();
        var open = FindUnprovenFailures(analysis);
        var witnessed = open.FindAll(disk =>
            disk.State == DiskState.Broken
            || disks.FailedAt.GetValueOrDefault(disk.Disk.Id) >= snapshot.BeganAt - RepairProvenAfter
        );
        var broken = DiskFacts.GetBroken(analysis).ToList();
        var waitingHung = recent.Count(disk => disk.State == DiskState.Broken && WasHung(analysis, disk));
        return ConditionKind.DiskBroken.Decide(
            witnessed.Count > 0
                || analysis.Health.Unidentified.Any()
                || snapshot.ShardnodeDisks.FindRecent(snapshot.At).Any()
                || DiskFacts.GetUnlistedRepairs(analysis).Any()
                || broken.Sum(row => (double)row.Disks) > waitingHung,
            isKnown: analysis.Statistics is not null && disks.ReadAt is not null && open.Count == 0,
            () =>
                [
                    .. Describe(witnessed.Select(record => record.Disk), "has failed"),
                    .. analysis
                        .Health.Unidentified.Take(Finding.MaxNames)
                        .Select(held => $"{held.Host} has {Pluralizer.Count(held.Count, "failing disk")}."),
                    .. broken.Select(row =>
                        $"Waiting for repair: {Pluralizer.Count(row.Disks, $"{row.Type} disk")} in {row.Idc}."
                    ),
                    .. DiskFacts
                        .GetUnlistedRepairs(analysis)
                        .Select(row => $"In repair: {Pluralizer.Count(row.Disks, "disk")} in {row.Idc}."),
                    .. from entry in snapshot.Switches
                    where
                        entry.Key == TaskReading.DiskRepair && broken.Exists(row => row.Type == ServiceRecord.Blobnode)
                    where entry.State is not (SwitchState.Enabled or SwitchState.Unknown)
                    select $"disk_repair is {LabelNames.ToLabel(entry.State)}, so they are not repaired.",
                    .. Describe(snapshot.ShardnodeDisks.FindRecent(snapshot.At), "of the shardnodes has failed"),
                ]
        );
    }

    /// <summary>The failed disks that have not paged as hung, and whose repair is not yet known to work.</summary>
    public static List<DiskRecord> FindUnprovenFailures(DiskAnalysis analysis) =>
        [
            .. from disk in analysis
                .Health.Get(DiskHealth.Failed)
                .Select(disk => new DiskRecord(disk, DiskState.Broken, default))
                .Concat(FindRecentFailures(analysis.Snapshot))
            let progress = analysis.Snapshot.Disks.Progress.GetValueOrDefault(disk.Disk.Id)
            let isProven = disk.State == DiskState.Repairing
                && progress?.Done > 0
                && progress.AdvancedAt - disk.Since >= RepairProvenAfter
            where !isProven && !WasHung(analysis, disk)
            select disk,
        ];

    private static bool WasHung(DiskAnalysis analysis, DiskRecord disk) =>
        analysis.Memory.HungDisks.TryGetValue(disk.Disk.Id, out var hang)
        && hang.LastSeen - hang.Began >= analysis.Snapshot.Settings.Paging.GetDelay(PageTrigger.DiskHung);

    private static long RoundDown(long count) => count - (count % (long)Math.Pow(10, Math.Floor(Math.Log10(count))));
}
