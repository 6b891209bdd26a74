using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Canary;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Clients;

/// <summary>Builds the answer to whether clients can write or read: from the members, then the canary, then real
/// requests.</summary>
internal static class ClientAnswers
{
    /// <summary>Consecutive successful canary writes that outweigh one member that rejects clients. Many are needed
    /// because a client rarely picks that member.</summary>
    private const int WritesToDisproveMember = 12;

    /// <summary>An access service caches a volume's location for this long. Only a proxy can renew the entry.</summary>
    private static readonly TimeSpan VolumeCacheLifetime = TimeSpan.FromMinutes(2);

    private static readonly ClientAnswer Works = new(ClientCan.Yes, null, []);

    /// <summary>Combines canary results with the members' responses. Null if neither gives a result yet.</summary>
    public static ClientAnswer? Write(ClusterSnapshot snapshot, ClientAnswer? concluded, DateTimeOffset? rejectingSince)
    {
        var canaries = snapshot.CanaryTries.ToList();
        if (FindLast(canaries, canary => canary.Put) is not { } tried)
        {
            return concluded;
        }
        // No write can succeed in a cluster without volumes (a new one) or in a read-only cluster.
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
            : IsDisproved(concluded, canaries, rejectingSince ?? DateTimeOffset.MinValue);
        var answer = FindFailing(canaries, canary => canary.Put, concluded) ?? (works ? Works : concluded);
        return AddAttempts(answer, canaries, canary => canary.Put);
    }

    /// <summary>Without a proxy, only cached volumes can be read; other read failures show only in canary results. Null
    /// if no failure is known and no canary confirms that reads work.</summary>
    public static ClientAnswer? Read(HostAnalysis analysis)
    {
        var concluded = FromProxies(analysis);
        var canaries = analysis.Snapshot.CanaryTries.ToList();
        var works = canaries.Count > 0 && canaries.TrueForAll(canary => canary.Get.IsFailing is false);
        var inferred =
            concluded is not null && MayUseCache(analysis)
                ? concluded with
                {
                    Answer = ClientCan.Sometimes,
                    NeedsCache = true,
                }
                : concluded;
        var answer = FindFailing(canaries, canary => canary.Get, concluded) ?? inferred ?? (works ? Works : null);
        return AddAttempts(answer, canaries, canary => canary.Get);
    }

    private static bool MayUseCache(HostAnalysis analysis) =>
        analysis
            .Hosts.Get(ServiceRecord.Proxy)
            .Where(proxy => analysis.FindIdcsWithoutProxy().Contains(proxy.Idc))
            .Any(proxy =>
                analysis.Snapshot.At - (proxy.Probes.FailingSince ?? proxy.ExpiredSince) < VolumeCacheLifetime
            );

    /// <summary>Adds what real clients get to what the members and the canary show.</summary>
    /// <param name="kind">Selects the verdict on writes or on reads.</param>
    public static ClientAnswer? AddRequests(
        ClientAnswer? assumed,
        ClientRequests requests,
        Func<(RequestVerdict Writes, RequestVerdict Reads), RequestVerdict> kind
    )
    {
        var verdict = kind((requests.Writes, requests.Reads));
        if (assumed is { Failing.IsEmpty: false })
        {
            return verdict.Answer == ClientCan.No ? assumed with { Answer = ClientCan.No } : assumed;
        }

        var dead = requests.IsAnyDead ? requests.Get(AccessState.Down).ToList() : [];
        var failing = requests.Counted.RemoveAll(access =>
            kind(requests.GetVerdicts(access)) is var own && !(own.Fails || (verdict.Fails && own.Recent.Failed > 0))
        );
        if (!verdict.Fails && dead.Count + failing.Length == 0)
        {
            // Successes say nothing about another IDC or code mode.
            return verdict.IsFresh && assumed is { Obstacle: not (WriteObstacle.Proxies or WriteObstacle.CodeModes) }
                ? assumed with
                {
                    Answer = ClientCan.Yes,
                }
                : assumed;
        }

        List<(string Name, string Error)> errors =
        [
            .. dead.Select(access => (access.Name, "no response")),
            .. failing.Select(access => (access.Name, "server errors")),
        ];
        var isEverywhere = errors.Count == requests.Snapshot.Access.All.Length;
        var known = assumed is { Obstacle: not null } and not { Answer: ClientCan.No, Obstacle: WriteObstacle.ReadOnly }
            ? assumed
            : new(default, WriteObstacle.Requests, isEverywhere ? [] : [.. errors.Select(error => error.Name).Take(5)]);
        return known with
        {
            Answer =
                requests.AreAllDead ? ClientCan.No
                : verdict.Fails ? verdict.Answer!.Value
                : known.Answer == ClientCan.No && verdict.Answer != ClientCan.Yes ? ClientCan.No
                : ClientCan.Sometimes,
            Failing = [.. errors],
            FailedPercent = verdict.Fails || dead.Count == 0 ? requests.GetFailedPercent(verdict.Recent) : null,
        };
    }

    private static ClientAnswer? AddAttempts(
        ClientAnswer? answer,
        List<CanaryTries> all,
        Func<CanaryTries, CanaryHistory> get
    ) =>
        answer is null
            ? null
            : answer with
            {
                Tried = FindLast(all, get),
                LastWorkedAt = all.Max(canary => get(canary).LastSuccess),
            };

    private static CanaryAttempt? FindLast(List<CanaryTries> canaries, Func<CanaryTries, CanaryHistory> get) =>
        canaries.Select(canary => get(canary).Last).OfType<CanaryAttempt>().MaxBy(attempt => attempt.At);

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

    /// <summary>Names the failing canaries. An access service is named once if all its code modes fail.</summary>
    private static IEnumerable<string> NameAll(IEnumerable<CanaryTries> failing, List<CanaryTries> all) =>
        failing
            .GroupBy(canary => canary.Access)
            .SelectMany(access =>
                access.Count() == all.Count(canary => canary.Access == access.Key)
                    ? [access.Key]
                    : access.Select(canary => canary.Name)
            );

    /// <summary>Whether later successful canary writes refute the failure that the members' responses suggest. A
    /// success proves nothing about another IDC or code mode.</summary>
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

    /// <summary>Null until a member's response is known, and while the scan for a usable volume is running.</summary>
    public static ClientAnswer? FromMembers(HostAnalysis analysis, ImmutableArray<ClientWrites?> byMember)
    {
        var snapshot = analysis.Snapshot;
        var known = snapshot
            .Members.Zip(byMember)
            .Where(member => member.Second is { Obstacle: not WriteObstacle.Uncounted })
            .ToList();
        var refused = known.Where(member => !member.Second!.CanWrite).ToList();
        if (known.Count == 0)
        {
            return null;
        }
        var isQuorumLost =
            snapshot is { LinearizableReadUp: false, Settings.Role: not LoneSidecar } // a leader may outlive its quorum
            || known.Exists(member => member.Second!.IsPending);
        if (refused.Count == 0)
        {
            var isSearching =
                !isQuorumLost
                && snapshot.VolumeStock is { InProxies.IsEmpty: true } stock
                && stock.IsUndecided(snapshot.CodeModes);
            return FromProxies(analysis)
                ?? FromVolumeStock(snapshot)
                ?? (isSearching ? null : new(ClientCan.Yes, isQuorumLost ? WriteObstacle.NoQuorum : null, []));
        }
        // A partitioned member loses the heartbeats that blobnodes send there, so hosts intermittently expire on the
        // other members too. Such an obstacle therefore counts as "sometimes".
        var first = isQuorumLost ? WriteObstacle.NoQuorum : refused.Min(member => member.Second!.Obstacle)!.Value;
        var affected = refused.Where(member => member.Second!.Obstacle == first);
        var isIntermittent = refused.Count < known.Count || first is WriteObstacle.CutOff or WriteObstacle.Removed;
        var where = first is WriteObstacle.CutOff or WriteObstacle.Removed or WriteObstacle.ReadOnly
            ? affected.Select(member => member.First.Name)
            : affected.SelectMany(member => member.Second!.Idcs).Distinct().Order(StringComparer.Ordinal);
        return new(isIntermittent ? ClientCan.Sometimes : ClientCan.No, first, [.. where])
        {
            IsLasting = IsLasting(snapshot, [.. refused.Select(member => member.Second!)]),
        };
    }

    private static bool? IsLasting(ClusterSnapshot snapshot, List<ClientWrites> refused)
    {
        // If every responding member rejects clients, any fault counts as persistent.
        var areAllRejecting = refused.Count == snapshot.Members.Count(member => member.Up);
        return refused.Aggregate((bool?)false, (isLasting, writes) =>
            isLasting | writes.IsLasting | (areAllRejecting && writes.IsFault)
        );
    }

    public static ClientAnswer? FromProxies(HostAnalysis analysis) =>
        analysis.FindIdcsWithoutProxy().ToList() switch
        {
            [] => null,
            _ when analysis.AreAllProxiesDown => new(ClientCan.No, WriteObstacle.Proxies, []),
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
