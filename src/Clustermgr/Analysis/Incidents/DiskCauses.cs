namespace Clustermgr.Analysis.Incidents;

internal static class DiskCauses
{
    public static IEnumerable<Fault> FindHung(ConditionAnalysis analysis) =>
        Find(analysis, DiskHealth.Hung, Messages.DiskHung, disk => [Step(RemediationAction.GiveUpDisk, disk)]);

    public static IEnumerable<Fault> FindCorrupt(ConditionAnalysis analysis) =>
        Find(analysis, DiskHealth.Corrupt, Messages.DiskCorrupt, Retire);

    public static IEnumerable<Fault> FindSlow(ConditionAnalysis analysis, bool slowsClients) =>
        analysis.Snapshot.CanaryTries.Any(tries => tries.Put.Latency.IsSlow || tries.Get.Latency.IsSlow) == slowsClients
            ? Find(analysis, DiskHealth.Slow, Messages.DiskSlow, Retire)
            : [];

    public static IEnumerable<Fault> FindFailed(ConditionAnalysis analysis)
    {
        // A disk that so far only its blobnode reports as failed will be marked broken, unless it is being dropped.
        var records = analysis.Snapshot.Disks.Disks;
        var failed = analysis
            .Health.Get(DiskHealth.Failed)
            .Select(disk =>
                records.FirstOrDefault(record => record.Disk.Id == disk.Id) ?? new(disk, DiskState.Broken, default)
            )
            .Concat(DiskHealthConditions.FindRecentFailures(analysis.Snapshot))
            .OrderBy(record => record.State)
            .ToList();
        if (failed is not [var (first, state, _), ..])
        {
            return analysis.Holds(ConditionKind.DiskBroken)
                ? [new(Messages.SomeDisksBroken, RemediationStep.Wait(Messages.WaitForRepair))]
                : [];
        }

        var place = Locate(first);
        var (what, wait) = state switch
        {
            DiskState.Repairing => (Messages.DiskInRepair(first.Id, place), Messages.WaitForRepair),
            DiskState.Repaired => (Messages.DiskRepaired(first.Id, place), null),
            DiskState.Dropping => (Messages.DiskFailedInDrop(first.Id, place), Messages.WaitForDrop),
            _ => (Messages.DiskBroken(first.Id, place), Messages.WaitForRepair),
        };
        RemediationStep[] replace = [Step(RemediationAction.FollowRepair, first)];
        return
        [
            new(AndOthers(what, failed.Count), wait is null ? [.. replace] : [RemediationStep.Wait(wait), .. replace]),
        ];
    }

    /// <summary>Returns up to two faults: for hosts whose disks all have this health, and for single disks.</summary>
    private static IEnumerable<Fault> Find(
        ConditionAnalysis analysis,
        DiskHealth health,
        Func<ulong, Message, Message> describe,
        Func<DiskReading, RemediationStep[]> remedy
    )
    {
        var hosts = analysis.Health.Get(health).GroupBy(disk => disk.Host).ToLookup(analysis.Health.AreWholeHost);
        var (whole, single) = (
            hosts[true].Select(host => host.Key).ToList(),
            hosts[false].SelectMany(host => host).ToList()
        );
        if (whole.Count > 0)
        {
            var what = Messages.AllDisksAre(GetName(whole[0]), Message.ForState(LabelNames.ToLabel(health)));
            yield return new(
                AndOthers(what, whole.Count),
                new RemediationStep(RemediationAction.CheckController, [.. whole.Select(GetName)])
            )
            {
                CanCause = condition => condition.Subject.Disk.Length == 0 || whole.Contains(condition.Subject.Host),
            };
        }
        if (single.Count > 0)
        {
            var named = single.Take(Finding.MaxNames).ToList();
            var check = new RemediationStep(
                RemediationAction.CheckDevice,
                [.. named.Select(disk => $"{GetName(disk.Host)}:{disk.Path}")]
            );
            yield return new(
                AndOthers(describe(single[0].Id, Locate(single[0])), single.Count),
                [check, .. named.Where(disk => !IsDropping(disk)).SelectMany(remedy)]
            );
        }

        bool IsDropping(DiskReading disk) =>
            analysis.Snapshot.Disks.ByHost[disk.Host].Any(record => record.Disk.Id == disk.Id);
    }

    /// <summary>clustermgr drops a disk only if it is read-only, so a writable disk needs two steps.</summary>
    private static RemediationStep[] Retire(DiskReading disk) =>
        disk.Readonly
            ? [Step(RemediationAction.DropDisk, disk)]
            : [Step(RemediationAction.CloseDisk, disk), Step(RemediationAction.DropDisk, disk)];

    private static RemediationStep Step(RemediationAction action, DiskReading disk) => new(action, $"{disk.Id}");

    private static Message Locate(DiskReading disk) => Messages.PathOnHost(disk.Path, GetName(disk.Host));

    private static string GetName(string url) => url.Split("://")[^1];

    private static Message AndOthers(Message first, int count) =>
        count == 1 ? first : Messages.AndOthers(first, count - 1);
}
