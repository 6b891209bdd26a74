namespace Clustermgr.Analysis.Clients;

/// <summary>Decides whether clients can write, and read.</summary>
internal static class ClientAnswers
{
    /// <summary>How many writes must work in a row before they are better evidence than a member that turns clients
    /// away: a client rarely meets it.</summary>
    private const int WritesToDisproveMember = 12;

    /// <summary>Whether clients can write: what canaries show, beside what follows from the members' answers. Null
    /// while neither is known.</summary>
    public static ClientAnswer? Write(ClientAnalysis analysis)
    {
        var (snapshot, concluded) = (analysis.Snapshot, analysis.ConcludedWrites);
        var canaries = snapshot.CanaryTries.ToList();
        if (FindLast(canaries, canary => canary.Put) is not { } tried)
        {
            return concluded;
        }
        // As somebody wanted, or a new cluster: no write can work.
        var volumes = snapshot.Members.Where(member => member.Up).Select(member => member.Reading?.Volumes?.Total);
        if (volumes.OfType<long>().DefaultIfEmpty(1).Max() == 0)
        {
            return new(ClientCan.No, WriteObstacle.NoVolume, []) { Tried = tried };
        }
        if (concluded is { Answer: ClientCan.No, Obstacle: WriteObstacle.ReadOnly })
        {
            return concluded with { Tried = tried };
        }
        var works = concluded is null
            ? canaries.TrueForAll(canary => canary.Put.IsFailing is false)
            : IsDisproved(concluded, canaries, analysis.RejectingSince ?? DateTimeOffset.MinValue);
        var answer =
            FindFailing(canaries, canary => canary.Put, concluded)
            ?? (works ? new(ClientCan.Yes, null, []) : concluded);
        return answer is null
            ? null
            : answer with
            {
                Tried = tried,
                LastWorkedAt = canaries.Max(canary => canary.Put.LastSuccess),
            };
    }

    /// <summary>Whether clients can read: they need a proxy, and a canary shows the rest. Null while neither is
    /// known.</summary>
    public static ClientAnswer? Read(ClientAnalysis analysis)
    {
        var concluded = FromProxies(analysis);
        var canaries = analysis.Snapshot.CanaryTries.ToList();
        var answer =
            FindFailing(canaries, canary => canary.Get, concluded)
            ?? concluded
            ?? (
                canaries.Count > 0 && canaries.TrueForAll(canary => canary.Get.IsFailing is false)
                    ? new(ClientCan.Yes, null, [])
                    : null
            );
        return answer is null
            ? null
            : answer with
            {
                Tried = FindLast(canaries, canary => canary.Get),
                LastWorkedAt = canaries.Max(canary => canary.Get.LastSuccess),
            };
    }

    private static CanaryAttempt? FindLast(List<CanaryTries> canaries, Func<CanaryTries, CanaryHistory> get) =>
        canaries.Select(canary => get(canary).Last).OfType<CanaryAttempt>().MaxBy(attempt => attempt.At);

    /// <summary>What canaries cannot do; null if none fails.</summary>
    private static ClientAnswer? FindFailing(
        List<CanaryTries> canaries,
        Func<CanaryTries, CanaryHistory> get,
        ClientAnswer? concluded
    )
    {
        var failing = canaries.FindAll(canary => get(canary).IsFailing is true);
        if (failing.Count == 0)
        {
            return null;
        }
        var isPartial = failing.Count < canaries.Count;
        var worksAtTimes =
            concluded?.Answer == ClientCan.Sometimes || failing.Exists(canary => !get(canary).Successes.IsEmpty);
        var where = isPartial ? NameAll(failing, canaries) : [];
        return new(
            isPartial || worksAtTimes ? ClientCan.Sometimes : ClientCan.No,
            concluded?.Obstacle ?? WriteObstacle.Canary,
            concluded is { Obstacle: not null } ? concluded.Where : [.. where]
        )
        {
            Failing = [.. failing.Select(canary => (canary.Name, get(canary).Error))],
            IsLasting = true,
        };
    }

    /// <summary>The address alone where every code mode fails.</summary>
    private static IEnumerable<string> NameAll(IEnumerable<CanaryTries> failing, List<CanaryTries> all) =>
        failing
            .GroupBy(canary => canary.Access)
            .SelectMany(access =>
                access.Count() == all.Count(canary => canary.Access == access.Key)
                    ? [access.Key]
                    : access.Select(canary => canary.Name)
            );

    /// <summary>Whether writes that worked later are better evidence. They say nothing of another IDC or code
    /// mode.</summary>
    private static bool IsDisproved(ClientAnswer concluded, List<CanaryTries> canaries, DateTimeOffset since) =>
        concluded.Obstacle switch
        {
            WriteObstacle.Proxies or WriteObstacle.NoQuorum => false,
            WriteObstacle.CodeModes => concluded.Where.All(mode =>
                canaries.Exists(canary => canary.CodeMode?.Name == mode && canary.Put.CountSuccesses(since) > 0)
            ),
            _ => canaries.Sum(canary => canary.Put.CountSuccesses(since))
                >= (concluded.Answer == ClientCan.No ? 1 : WritesToDisproveMember),
        };

    /// <summary>Returns null while no member's answer is known, or the search for a volume goes on.</summary>
    public static ClientAnswer? FromMembers(ClientAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var known = snapshot.Members.Zip(analysis.WritesByMember).Where(member => member.Second is not null).ToList();
        var refused = known.Where(member => !member.Second!.CanWrite).ToList();
        if (known.Count == 0)
        {
            return null;
        }
        var isQuorumLost =
            snapshot is { LinearizableReadUp: false, Settings.Sidecar: false } // a leader may go on answering
            || known.Exists(member => member.Second!.IsPending);
        if (refused.Count == 0)
        {
            var isSearching =
                !isQuorumLost
                && snapshot.VolumeStock is { Held.IsEmpty: true } stock
                && stock.IsUndecided(snapshot.CodeModes);
            return FromProxies(analysis)
                ?? FromVolumeStock(snapshot)
                ?? (isSearching ? null : new(ClientCan.Yes, isQuorumLost ? WriteObstacle.NoQuorum : null, []));
        }
        // Hosts expire on the others too while a member is cut off, and come back: blobnodes send it heartbeats that
        // are lost.
        var first = isQuorumLost ? WriteObstacle.NoQuorum : refused.Min(member => member.Second!.Obstacle)!.Value;
        var affected = refused.Where(member => member.Second!.Obstacle == first).ToList();
        return new(
            refused.Count == known.Count && first is not (WriteObstacle.CutOff or WriteObstacle.Removed)
                ? ClientCan.No
                : ClientCan.Sometimes,
            first,
            first switch
            {
                WriteObstacle.Hosts or WriteObstacle.Volumes =>
                [
                    .. affected.SelectMany(member => member.Second!.Idcs).Distinct().Order(StringComparer.Ordinal),
                ],
                WriteObstacle.CutOff or WriteObstacle.Removed or WriteObstacle.ReadOnly =>
                [
                    .. affected.Select(member => member.First.Name),
                ],
                _ => [],
            }
        )
        {
            IsLasting = IsLasting(snapshot, [.. refused.Select(member => member.Second!)]),
        };
    }

    private static bool? IsLasting(ClusterSnapshot snapshot, List<ClientWrites> refused)
    {
        // If no member lets clients in, it does not matter why one of them does not.
        var isNone = refused.Count == snapshot.Members.Count(member => member.Up);
        return refused.Aggregate(
            (bool?)false,
            (isLasting, writes) => isLasting | writes.IsLasting | (isNone && writes.IsFault)
        );
    }

    private static ClientAnswer? FromProxies(HostAnalysis analysis) =>
        analysis.FindIdcsWithoutProxy().ToList() switch
        {
            [] => null,
            var dead when analysis.Hosts.Get(ServiceRecord.Proxy).All(proxy => dead.Contains(proxy.Idc)) => new(
                ClientCan.No,
                WriteObstacle.Proxies,
                []
            ),
            var dead => new(ClientCan.Sometimes, WriteObstacle.Proxies, [.. dead]),
        };

    private static ClientAnswer? FromVolumeStock(ClusterSnapshot snapshot)
    {
        var exhausted = snapshot.VolumeStock?.FindExhausted(snapshot.CodeModes) ?? [];
        return exhausted.IsEmpty
            ? null
            : new(
                exhausted.Length == snapshot.CodeModes.Known.Length ? ClientCan.No : ClientCan.Sometimes,
                WriteObstacle.CodeModes,
                [.. exhausted.Select(mode => mode.Name)]
            )
            {
                IsLasting = true,
            };
    }
}
