namespace Clustermgr.Analysis.Conditions;

/// <summary>Whether clients can write, and whether volumes are safe.</summary>
internal static class StorageConditions
{
    public static IEnumerable<Condition> Find(ClusterAnalysis analysis)
    {
        var figures = analysis.Snapshot.GetLeaderFigures();
        return
        [
            FindFailing(analysis, ConditionKind.CanaryCannotWrite, canary => canary.Put, analysis.Writes, "Writes"),
            FindFailing(analysis, ConditionKind.ClientsCannotRead, canary => canary.Get, analysis.Reads, "Reads"),
            FindMisledCanaries(analysis.Snapshot),
            FindRefusedPaths(analysis.Snapshot),
            FindModesNotLoaded(analysis.Snapshot),
            FindFailedDeletions(analysis.Snapshot),
            FindNoAllocatableVolumes(analysis),
            FindNoVolumes(figures),
            FindVolumesUnlocking(analysis.Snapshot, figures),
            FindHostsShortOfChunks(analysis.Snapshot.HostChunks),
            .. FindStaleData(analysis),
        ];
    }

    /// <summary>For the cluster; beside one member, for that member alone: rules add these up.</summary>
    public static IEnumerable<Condition> FindClientsTurnedAway(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var writes = analysis.Writes;
        if (snapshot.Settings.Sidecar)
        {
            var members = snapshot.Members.Zip(analysis.WritesByMember).ToList();
            return
            [
                .. members.Select(member =>
                    ConditionKind.ClientTurnedAway.Decide(
                        writes?.Obstacle == WriteObstacle.CodeModes ? true
                            : member.Second is { } asked ? asked.IsLasting
                            : member.First.Up && analysis.Leader is { Up: true } ? false
                            : null,
                        () => ""
                    ) with
                    {
                        Subject = new(Member: member.First.Name),
                    }
                ),
                // If all members do, it does not matter for how long each of them would.
                .. members
                    .Where(member => member.Second is { CanWrite: false, IsFault: true })
                    .Select(member =>
                        ConditionKind.ClientRefused.Yes() with
                        {
                            Subject = new(Member: member.First.Name),
                        }
                    ),
            ];
        }
        // Without a leader nobody knows whether volumes are left.
        var isKnown = analysis.Leader is { Up: true } || writes is { Failing.IsEmpty: false };
        var isLasting =
            !isKnown ? null
            : writes is null ? false
            : writes.IsLasting;
        return
        [
            ConditionKind.ClientsCannotWrite.Decide(
                isLasting is false && MayFailAgain(analysis) ? null : isLasting,
                () =>
                    (
                        DescribeFailing(writes!, "Writes")
                        + (writes!.Conclusion is not null ? $"Cause: {writes.Conclusion}. " : "")
                        + HostConditions.Describe(snapshot.Hosts.GetOut(ServiceRecord.Blobnode))
                    ).TrimEnd()
            ),
        ];
    }

    /// <summary>Whether it is only by chance that clients can write: an alert goes on, and none begins.</summary>
    private static bool MayFailAgain(ClusterAnalysis analysis) =>
        // A canary has not tried often enough, or does not always meet the one member that turns clients away.
        analysis.Snapshot.CanaryTries.Any(canary => canary.Put.IsFailing is null)
        || (analysis.Writes?.Tried is not null && analysis.WritesByMember.Any(one => one is { CanWrite: false }))
        // Some refreshes of a member that is cut off let clients in, for minutes.
        || !analysis.Partitioned.IsEmpty;

    /// <summary>Whether a canary fails; unknown before four tries.</summary>
    private static Condition FindFailing(
        ClusterAnalysis analysis,
        ConditionKind kind,
        Func<CanaryTries, CanaryHistory> get,
        ClientAnswer? answer,
        string what
    ) =>
        kind.Decide(
            answer is { Failing.IsEmpty: false } ? true
                : analysis.Snapshot.CanaryTries.Any(canary => get(canary).IsFailing is null) ? null
                : false,
            () => DescribeFailing(answer!, what).TrimEnd()
        );

    private static string DescribeFailing(ClientAnswer answer, string what) =>
        string.Concat(answer.Failing.Select(canary => $"{what} through {canary.Name} fail: {canary.Error}. "));

    private static Condition FindMisledCanaries(ClusterSnapshot snapshot)
    {
        var misled = snapshot.Canaries.Where(canary => canary.Flaw.Length > 0).ToList();
        return ConditionKind.CanaryProvesNothing.Decide(
            misled.Count > 0 ? true
                : snapshot.Canaries.Any(canary => canary.Tries.IsEmpty) ? null
                : false,
            () =>
                string.Concat(misled.Select(canary => $"The canary at {canary.Access} proves nothing: {canary.Flaw}. "))
                    .TrimEnd()
        );
    }

    private static Condition FindRefusedPaths(ClusterSnapshot snapshot)
    {
        var refused = snapshot.Canaries.Where(canary => canary.RefusedPath.Length > 0).ToList();
        return ConditionKind.CanaryPathRefused.Decide(
            refused.Count > 0,
            () =>
                ConditionText
                    .Each(
                        refused.Select(canary => canary.Access),
                        "refuses a path to the canary: allow /alloc, /putat and /access/status on the way there, "
                            + "in addition to /put, /get "
                            + "and /delete"
                    )
                    .TrimEnd()
        );
    }

    private static Condition FindModesNotLoaded(ClusterSnapshot snapshot)
    {
        var old = snapshot.CanaryTries.Where(tries => tries.Substitute is not null).ToList();
        return ConditionKind.CodeModeNotLoaded.Decide(
            old.Count > 0,
            () =>
                string.Concat(
                    old.Select(tries =>
                        $"{tries.Access} writes with {tries.Substitute!.Name} in place of {tries.CodeMode!.Name}. "
                    )
                ) + "Restart proxies and access services: they read the code modes when they start."
        );
    }

    /// <summary>clustermgr does not know it, and no other alert would tell.</summary>
    private static Condition FindFailedDeletions(ClusterSnapshot snapshot) =>
        ConditionKind.DeletionsFail.Decide(
            snapshot.Canaries.IsEmpty ? false : snapshot.IsKafkaAway,
            () =>
                "Deletions fail: the proxies reach no Kafka. Nothing is deleted, and shards that a write missed are not repaired."
        );

    /// <summary>Only by a leader that answers: the last answer of a lost one describes a cluster that was going
    /// down.</summary>
    private static Condition FindNoAllocatableVolumes(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var volumes = analysis.Leader is { Up: true, Reading: { } leader } ? leader.Volumes : null;
        // clustermgr counts those of disabled code modes too, and notices only at an allocation that none is left.
        var isNoneEnabled =
            volumes is { Allocatable: > 0 }
            && snapshot.CodeModes.HasDisabled
            && snapshot.VolumeStock is { IsWhole: true, WasNoneLeft: false, Allocatable: var allocatable }
            && !snapshot.CodeModes.Known.Any(mode => allocatable.Contains(mode.Number));
        bool? isNoneLeft = volumes is { Allocatable: { } left, Total: { } total } ? left == 0 && total > 0 : null;
        return ConditionKind.NoAllocatableVolumes.Decide(
            isNoneEnabled ? true
                : isNoneLeft is false && snapshot.VolumeStock?.IsUndecided(snapshot.CodeModes) is true ? null
                : isNoneLeft,
            () =>
                (
                    isNoneEnabled
                        ? $"No volume of {JoinNames(snapshot.CodeModes)} can be "
                            + "allocated, whatever clustermgr counts. "
                        : $"None of {volumes!.Total} volumes can be allocated. "
                ) + "Writes fail with error 917 once the volumes that the proxies hold are full or have expired disks."
        );
    }

    private static string JoinNames(CodeModePolicies modes) => string.Join(", ", modes.Known.Select(mode => mode.Name));

    private static Condition FindNoVolumes(StatReading? figures)
    {
        var disks = figures?.Blobnodes?.Idcs.Sum(idc => (double)(idc.Available ?? 0));
        return ConditionKind.NoVolumes.Decide(
            figures?.Volumes?.Total is { } volumes ? volumes == 0 && disks > 0 : null,
            () =>
                $"{disks} blobnode disks are available, but there is no volume: nothing can be stored. Creating volumes "
                + "failed, or its code modes need more disks, hosts or IDCs than there are."
        );
    }

    private static Condition FindVolumesUnlocking(ClusterSnapshot snapshot, StatReading? figures) =>
        ConditionKind.VolumesStuckUnlocking.Decide(
            figures?.Volumes?.Unlocking is { } unlocking ? unlocking > 0 : null,
            () =>
                "Volumes stay in unlocking. "
                + ConditionText
                    .Each(
                        snapshot.UnlockingVolumes.Take(ConditionText.MaxNames).Select(volume => $"Volume {volume}"),
                        "may be freed as the runbook says, if all its disks are healthy and none is being repaired"
                    )
                    .TrimEnd()
        );

    /// <summary>Lists that are missing although reads reach a quorum. The counters of an endpoint do not show it while
    /// another of its requests succeeds.</summary>
    private static IEnumerable<Condition> FindStaleData(ClusterAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        (Endpoint Endpoint, bool IsMissing)[] lists =
        [
            (Endpoint.Disks, snapshot.DisksAttempted && !DiskStates.Listed.All(snapshot.Disks.Has)),
            (
                Endpoint.Services,
                snapshot is { ServicesAttempted: true, Services: { Services.IsEmpty: true, IsNoneRegistered: false } }
            ),
        ];
        return ConditionKind.StaleData.DecideEach(
            isKnown: true,
            lists
                .Where(list => list.IsMissing && snapshot.LinearizableReadUp is true && analysis.Leader is { Up: true })
                .Select(list => new Finding(new(Task: LabelNames.ToLabel(list.Endpoint)), ""))
        );
    }

    private static Condition FindHostsShortOfChunks(HostChunks? chunks) =>
        ConditionKind.HostShortOfChunks.Decide(
            chunks?.Median is null ? null : !chunks.Sparse.IsEmpty,
            () =>
                "These hosts have less than a tenth of the free chunks of the median host: "
                + string.Join(
                    ", ",
                    chunks!.Sparse.Take(ConditionText.MaxNames).Select(host => $"{host.Host} in {host.Idc}")
                )
                + (chunks.Sparse.Length > ConditionText.MaxNames ? ", …" : "")
                + ". New volumes are placed only on the others; if too few are left, none can be created."
        );
}
