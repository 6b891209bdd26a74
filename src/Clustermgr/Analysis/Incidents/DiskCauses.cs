using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Finds the faults of single disks, with their remediation.</summary>
internal static class DiskCauses
{
    public static IEnumerable<Fault> FindHung(ConditionAnalysis analysis) =>
        [
            .. Find(analysis, DiskHealth.Hung, Messages.DiskHung, disk => [Step(RemediationAction.GiveUpDisk, disk)]),
            .. Find(analysis, DiskHealth.Suspect, Messages.DiskSuspect, disk =>
                [Step(RemediationAction.WatchDisk, disk)]
            ),
        ];

    /// <summary>A few bad shards are no reason to drop a disk, and put no volume at risk.</summary>
    public static IEnumerable<Fault> FindCorrupt(ConditionAnalysis analysis)
    {
        var disks = analysis
            .Storage.Health.Get(DiskHealth.Corrupt)
            .ToLookup(disk => DiskHealthRules.IsWidespread(analysis.Storage.Health.GetDamage(disk)));
        return
        [
            .. Find(analysis, DiskHealth.Corrupt, Messages.DiskCorrupt, Retire, disks[true]),
            .. Combine(analysis.Storage, [.. disks[false]], Describe, _ => [])
                .Select(fault => fault with { CanCause = condition => condition.Subject.Disk.Length > 0 }),
        ];

        Message Describe(ulong id, Message place)
        {
            var damage = analysis.Storage.Health.GetDamage(disks[false].First(disk => disk.Id == id))!;
            return Messages.DiskHas(id, DiskHealthConditions.CountShards(damage), place);
        }
    }

    public static IEnumerable<Fault> FindSlow(ConditionAnalysis analysis, bool slowsClients) =>
        (
            analysis.Holds(ConditionKind.ClientsSlow)
            || analysis.Snapshot.CanaryTries.Any(tries => tries.Put.Latency.IsSlow || tries.Get.Latency.IsSlow)
        ) != slowsClients
            ? []
        : analysis.Storage.Health.AreManySlow ? FindManySlow(analysis.Storage.Health)
        : Find(analysis, DiskHealth.Slow, Messages.DiskSlow, Retire);

    private static IEnumerable<Fault> FindManySlow(DiskHealths health) =>
        health.Get(DiskHealth.Slow).Select(disk => disk.HostName).Distinct().ToImmutableArray() is [var first, ..] hosts
            ?
            [
                new(
                    AndOthers(Messages.ManyDisksSlow(first), hosts.Length),
                    new RemediationStep(RemediationAction.CheckController, hosts)
                )
                {
                    Never = Messages.NeverDropManySlowDisks,
                    FixedWhen = Messages.FixedDisksFast,
                },
            ]
            : [];

    public static IEnumerable<Fault> FindFailingShards(ImmutableArray<FailingShards> failing)
    {
        if (failing is not [var (host, disk), ..])
        {
            yield break;
        }
        var fault = disk is { } known
            ? Locate(known.Path, host.Name, place =>
                AndOthers(Messages.DiskFailsRequests(known.Id, place), failing.Length)
            )
            : new(AndOthers(Messages.HostFailsShards(host.Name), failing.Length));
        yield return fault with
        {
            Remediation =
            [
                new(RemediationAction.FindDisk, [.. failing.Select(found => found.Host.Name)]),
                .. failing
                    .Where(found => found.Disk is { IsReadonly: false })
                    .Take(Finding.MaxNames)
                    .Select(found => new RemediationStep(RemediationAction.CloseDisk, $"{found.Disk!.Value.Id}")),
            ],
            Hosts = [.. failing.Select(found => found.Host)],
            Narrow = subject =>
                FindFailingShards(failing.RemoveAll(found => found.Host.Url != subject.Host)).FirstOrDefault(),
        };
    }

    public static IEnumerable<Fault> FindFailed(ConditionAnalysis analysis)
    {
        // A disk that so far only its blobnode reports as failed will be marked broken, unless it is being dropped.
        var records = analysis.Snapshot.Disks.Disks;
        var failed = analysis
            .Storage.Health.Get(DiskHealth.Failed)
            .Select(disk =>
                records.FirstOrDefault(record => record.Disk.Id == disk.Id) ?? new(disk, DiskState.Broken, default)
            )
            .Concat(DiskHealthConditions.FindRecentFailures(analysis.Snapshot))
            .OrderBy(record => record.State)
            .ToList();
        var hosts = analysis.Storage.Health.Unidentified.ToList();
        if (failed.Count + hosts.Count == 0)
        {
            return analysis.Holds(ConditionKind.DiskBroken)
                ? [new(Messages.SomeDisksBroken, AwaitScheduler(analysis, Messages.WaitForRepair))]
                : [];
        }
        return
        [
            (
                failed is [var first, ..]
                    ? DescribeFailure(analysis, first, failed.Count + hosts.Sum(held => held.Count))
                    : DescribeHost(hosts[0])
            ) with
            {
                Narrow = subject =>
                    failed.Find(record => $"{record.Disk.Id}" == subject.Disk) is { } own
                        ? DescribeFailure(analysis, own, 1)
                    : subject.Disk.Length == 0 && hosts.Find(held => held.Host == subject.Host) is { } host
                        ? DescribeHost(host)
                    : null,
            },
        ];

        Fault DescribeHost(HeldBackDisks held) =>
            new(
                Messages.HostHoldsBack(held.HostName, held.Count),
                AwaitScheduler(analysis, Messages.WaitForOtherRepairs)
            )
            {
                Never = Messages.NeverSetHeldBackBroken,
            };
    }

    /// <summary>Creates a fault whose title gives up the directories of the path, and then the path, to keep the
    /// host.</summary>
    public static Fault Locate(string path, string host, Func<Message, Message> describe) =>
        new(describe(Messages.PathOnHost(path, host)))
        {
            Shorter =
            [
                describe(Messages.PathOnHost($"…/{path.TrimEnd('/').Split('/')[^1]}", host)),
                describe(Message.Verbatim(host)),
            ],
        };

    /// <summary>Waiting helps only while the leading scheduler runs.</summary>
    private static ImmutableArray<RemediationStep> AwaitScheduler(ConditionAnalysis analysis, Message reason) =>
        RepairCauses.FindDeadScheduler(analysis).FirstOrDefault()?.Remediation ?? [RemediationStep.Wait(reason)];

    private static Fault DescribeFailure(ConditionAnalysis analysis, DiskRecord record, int count)
    {
        var (disk, state, _) = record;
        var isHeldBack = analysis.Storage.Health.MayBeHeldBack(disk.Id);
        Func<ulong, Message, Message> describe = state switch
        {
            DiskState.Repairing => Messages.DiskInRepair,
            DiskState.Repaired => Messages.DiskRepaired,
            DiskState.Dropping => Messages.DiskFailedInDrop,
            _ when isHeldBack => Messages.DiskHeldBack,
            _ => Messages.DiskBroken,
        };
        var isOff = analysis.Snapshot.Switches.Any(entry =>
            entry.Key == record.Task && entry.State is not (SwitchState.Enabled or SwitchState.Unknown)
        );
        var reason =
            isHeldBack ? Messages.WaitForOtherRepairs
            : record.IsDropping ? Messages.WaitForDrop
            : Messages.WaitForRepair;
        var next = isOff ? [new(RemediationAction.EnableSwitch, record.Task)] : AwaitScheduler(analysis, reason);
        var replace = Step(RemediationAction.FollowRepair, disk);
        return Locate(disk.Path, disk.HostName, place => AndOthers(describe(disk.Id, place), count)) with
        {
            Remediation = record.IsRepaired ? [replace with { IsAfterRepair = true }] : [.. next, replace],
            Never = isHeldBack ? Messages.NeverSetHeldBackBroken : null,
            IsOver = record.IsRepaired && count == 1,
        };
    }

    /// <summary>Returns up to two faults: for hosts whose disks all have this health, and for single disks.</summary>
    private static IEnumerable<Fault> Find(
        ConditionAnalysis analysis,
        DiskHealth health,
        Func<ulong, Message, Message> describe,
        Func<DiskReading, RemediationStep[]> remedy,
        IEnumerable<DiskReading>? disks = null
    )
    {
        var hosts = (disks ?? analysis.Storage.Health.Get(health))
            .GroupBy(disk => disk.Host)
            .ToLookup(analysis.Storage.Health.AreWholeHost);
        var single = Combine(analysis.Storage, [.. hosts[false].SelectMany(host => host)], describe, remedy);
        return hosts[true].Any() ? single.Prepend(OfHosts([.. hosts[true].Select(host => host.First())])) : single;

        Fault OfHosts(List<DiskReading> whole) =>
            new(
                AndOthers(
                    Messages.AllDisksAre(whole[0].HostName, Message.ForState(LabelNames.ToLabel(health))),
                    whole.Count
                ),
                new RemediationStep(RemediationAction.CheckController, [.. whole.Select(disk => disk.HostName)])
            )
            {
                Caveat = analysis.Storage.Health.DescribeGap(whole[0]),
                CanCause = condition =>
                    condition.Subject.Disk.Length == 0 || whole.Exists(disk => disk.Host == condition.Subject.Host),
                Narrow = subject => whole.Find(disk => disk.Host == subject.Host) is { } own ? OfHosts([own]) : null,
            };
    }

    private static IEnumerable<Fault> Combine(
        DiskAnalysis analysis,
        List<DiskReading> disks,
        Func<ulong, Message, Message> describe,
        Func<DiskReading, RemediationStep[]> remedy
    )
    {
        if (disks is not [var first, ..])
        {
            yield break;
        }
        var (named, byId) = (disks.Take(Finding.MaxNames).ToList(), disks.ToLookup(disk => $"{disk.Id}"));
        yield return Locate(first.Path, first.HostName, place => AndOthers(describe(first.Id, place), disks.Count)) with
        {
            Remediation =
            [
                new(RemediationAction.CheckDevice, [.. named.Select(disk => $"{disk.HostName}:{disk.Path}")]),
                .. named.Where(disk => !IsDropping(disk)).SelectMany(remedy),
            ],
            Caveat = analysis.Health.DescribeGap(first),
            CanCause = condition => condition.Subject.Disk.Length == 0 || byId.Contains(condition.Subject.Disk),
            Narrow = subject => Combine(analysis, [.. byId[subject.Disk]], describe, remedy).FirstOrDefault(),
        };

        bool IsDropping(DiskReading disk) =>
            analysis.Snapshot.Disks.ByHost[disk.Host].Any(record => record.Disk.Id == disk.Id);
    }

    /// <summary>clustermgr drops a disk only if it is read-only, so a writable disk needs two steps.</summary>
    private static RemediationStep[] Retire(DiskReading disk) =>
        disk.Readonly
            ? [Step(RemediationAction.DropDisk, disk)]
            : [Step(RemediationAction.CloseDisk, disk), Step(RemediationAction.DropDisk, disk)];

    private static RemediationStep Step(RemediationAction action, DiskReading disk) => new(action, $"{disk.Id}");

    private static Message AndOthers(Message first, int count) =>
        count == 1 ? first : Messages.AndOthers(first, count - 1);
}
