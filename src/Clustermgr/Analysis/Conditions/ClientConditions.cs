using Clustermgr.Analysis.Clients;
using Clustermgr.Configuration;
using Clustermgr.Sources.Canary;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Conditions;

/// <summary>Decides the conditions about clients: rejected writes, failing requests, canaries and access
/// services.</summary>
internal static class ClientConditions
{
    /// <summary>Decides whether writes are rejected: for the cluster, or in a sidecar only for its own
    /// member.</summary>
    public static IEnumerable<Condition> FindRejections(ClientAnalysis analysis) =>
        analysis.Snapshot.Settings.Role is LoneSidecar
            ? analysis
                .Snapshot.Members.Zip(analysis.WritesByMember)
                .SelectMany(pair => FindRejectionsBy(analysis, pair.First, pair.Second))
            : [FindCannotWrite(analysis)];

    public static Condition FindNoBlobnodeAnswers(ClientAnalysis analysis) =>
        ConditionKind.NoBlobnodeAnswers.Decide(
            analysis.ForIncidents.Writes is null && analysis.Services.FindSilentBlobnodes().Count > 0,
            () => ["No blobnode answers the exporter, so it is unknown whether clients can write."]
        );

    /// <summary>While all measured writes succeed, no client asks such a member.</summary>
    public static IEnumerable<Condition> FindUncounted(ClientAnalysis analysis) =>
        ConditionKind.MemberUncounted.DecideEach(
            isKnown: true,
            from member in analysis.Snapshot.Members.Zip(analysis.WritesByMember)
            where member.Second?.Obstacle == WriteObstacle.Uncounted && !analysis.Requests.Writes.IsFresh
            select new Finding(
                new(Member: member.First.Name),
                $"{member.First.Name} has started empty, and has not counted the disks yet.",
                "Clients that query it cannot write."
            )
        );

    public static IEnumerable<Condition> FindCanaries(ClientAnalysis analysis)
    {
        var snapshot = analysis.Snapshot;
        var inconclusive = snapshot.Canaries.RemoveAll(canary => canary.InconclusiveReason.Length == 0);
        var refused = snapshot.Canaries.RemoveAll(canary => canary.RefusedPath.Length == 0);
        var substituted = snapshot.CanaryTries.Where(tries => tries.Substitute is not null).ToList();
        var unmeasured = snapshot.Access.All.RemoveAll(access =>
            access.IsCanary
            || (analysis.Requests.GetState(access), access.ReadFailure)
                is not (

                    (AccessState.LoadBalancer or AccessState.Unusable or AccessState.OtherCluster, _)
                    or
                    (AccessState.Unmeasured, not null)
                )
        );
        return
        [
            FindFailing(
                ConditionKind.CanaryCannotWrite,
                tries => tries.Put,
                analysis.ForInference.Writes,
                analysis.ForAlerts.Writes,
                "Writes"
            ),
            FindFailing(
                ConditionKind.ClientsCannotRead,
                tries => tries.Get,
                analysis.ForInference.Reads,
                analysis.ForAlerts.Reads,
                "Reads"
            ),
            FindFailingRequests(
                ConditionKind.WriteRequestsFail,
                analysis.Requests.Writes,
                tries => tries.Put,
                "Writes"
            ),
            FindFailingRequests(ConditionKind.ReadRequestsFail, analysis.Requests.Reads, tries => tries.Get, "Reads"),
            ConditionKind.AccessUnresponsive.Decide(analysis.Requests.IsAnyDead || analysis.StrandedAccess.Any(), () =>
                [analysis.Requests.IsAnyDead ? "An access service is not responding." : "Other access services work."]
            ),
            ConditionKind.AccessNotMeasured.Decide(!unmeasured.IsEmpty, () =>
                [
                    "The errors of some clients are not measured.",
                    .. unmeasured.Take(Finding.MaxNames).Select(access => $"{analysis.Requests.DescribeGap(access)}."),
                ]
            ),
            ConditionKind.CanaryProvesNothing.Decide(
                !inconclusive.IsEmpty,
                isKnown: !snapshot.Canaries.Any(canary => canary.Tries.IsEmpty),
                () =>
                    [
                        .. inconclusive.Select(canary =>
                            $"The canary at {canary.Access} is inconclusive: {canary.InconclusiveReason}."
                        ),
                    ]
            ),
            ConditionKind.CanaryPathRefused.Decide(!refused.IsEmpty, () =>
                [
                    .. refused.Select(canary =>
                        $"{canary.Access} rejects a path that the canary needs: allow /alloc, /putat and /access/status on "
                        + "any proxy in between, in addition to /put, /get and /delete."
                    ),
                ]
            ),
            ConditionKind.CodeModeNotLoaded.Decide(substituted.Count > 0, () =>
                [
                    .. substituted.Select(tries =>
                        $"{tries.Access} writes with {tries.Substitute!.Name} in place of {tries.CodeMode!.Name}."
                    ),
                    "Restart proxies and access services: they read the code modes when they start.",
                ]
            ),
            ConditionKind.DeletionsFail.Decide(analysis.IsKafkaUnavailable, () =>
                [
                    "Deletions fail: the proxies cannot reach Kafka.",
                    "Nothing is deleted, and shards that a write missed are not repaired.",
                ]
            ),
        ];

        Condition FindFailing(
            ConditionKind kind,
            Func<CanaryTries, CanaryHistory> get,
            ClientAnswer? assumed,
            ClientAnswer? answer,
            string requests
        ) =>
            // A stalled disk counts as hung within seconds. Wait for that, so that the alert can name the disk.
            answer is { IsUnexplained: true }
            && analysis.Storage.Health.IsHangPending
                ? kind.Unknown
                : kind.Decide(
                    assumed is { Failing.IsEmpty: false } || KeepsFailing(analysis, answer),
                    isKnown: snapshot.CanaryTries.All(tries => get(tries).IsFailing is not null)
                        && answer is not { Failing.IsEmpty: false }
                        && !analysis.Requests.IsStarting,
                    () => [.. DescribeFailing(answer!, requests)]
                );

        // Without traffic it is unknown whether requests would work, unless nothing could ever count them.
        Condition FindFailingRequests(
            ConditionKind kind,
            RequestVerdict verdict,
            Func<CanaryTries, CanaryHistory> get,
            string requests
        ) =>
            kind.Decide(
                verdict.Fails,
                isKnown: verdict.Answer is not null
                    || !analysis.Requests.CanMeasure
                    || snapshot.CanaryTries.Any(tries => get(tries).IsFailing is false)
                    || analysis.ForInference.Writes is { IsOnPurpose: true },
                () => [$"{requests} of clients fail."]
            );
    }

    /// <summary>Ignore short bursts: report only after requests have failed for the paging delay.</summary>
    private static bool KeepsFailing(ClientAnalysis analysis, ClientAnswer? answer) =>
        answer is { Failing.IsEmpty: false }
        && analysis.Raft.Memory is { IsOneOffCheck: true } or { FromPages.HaveRequestsKeptFailing: true };

    private static IEnumerable<Condition> FindRejectionsBy(
        ClientAnalysis analysis,
        MemberRecord member,
        ClientWrites? writes
    )
    {
        bool? isLasting = writes switch
        {
            _ when analysis.ForAlerts.Writes?.Obstacle == WriteObstacle.CodeModes => true,
            not null => writes.IsLasting,
            null => member.Up && analysis.Raft.Leader is { Up: true } ? false : null,
        };
        yield return ConditionKind.ClientTurnedAway.Decide(isLasting).ForMember(member.Name);
        // The rules use this condition to detect that several members reject clients, however briefly.
        if (writes is { CanWrite: false, IsFault: true })
        {
            yield return ConditionKind.ClientRefused.Yes().ForMember(member.Name);
        }
    }

    private static Condition FindCannotWrite(ClientAnalysis analysis)
    {
        // Without a leader, it is unknown whether any volumes can still be allocated.
        var writes = analysis.ForAlerts.Writes;
        var isMeasured = analysis.ForInference.Writes is { Failing.IsEmpty: false } || KeepsFailing(analysis, writes);
        if (analysis.Raft.Leader is not { Up: true } && !isMeasured)
        {
            return ConditionKind.ClientsCannotWrite.Unknown;
        }

        var isLasting = isMeasured | (writes is null ? false : writes.IsLasting);
        return ConditionKind.ClientsCannotWrite.Decide(
            isLasting is false && MayFailAgain(analysis) ? null : isLasting,
            () =>
                [
                    .. DescribeFailing(writes!, "Writes"),
                    .. writes!.Conclusion is { } cause ? [new($"Cause: {cause}.", cause)] : Array.Empty<Sentence>(),
                    .. HostConditions.Describe(analysis.Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)),
                ]
        );
    }

    /// <summary>Whether writes may be succeeding only by chance: a canary has too few attempts, or rarely picks the
    /// member that rejects clients, or a partitioned member accepts clients between two refreshes.</summary>
    private static bool MayFailAgain(ClientAnalysis analysis) =>
        analysis.Snapshot.CanaryTries.Any(canary => canary.Put.IsFailing is null)
        || (
            analysis.ForAlerts.Writes?.Tried is not null
            && analysis.WritesByMember.Any(writes => writes is { CanWrite: false })
        )
        || !analysis.Raft.Partitioned.IsEmpty;

    private static IEnumerable<string> DescribeFailing(ClientAnswer answer, string requests) =>
        answer.Failing.Select(canary => $"{requests} through {canary.Name} fail: {canary.Error}.");
}
