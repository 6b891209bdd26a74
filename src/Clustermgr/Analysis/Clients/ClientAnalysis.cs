using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Clients;

/// <summary>The fifth stage of the analysis: whether clients can write and read.</summary>
/// <param name="WritesByMember">For each member, in configured order: whether its clients would write.</param>
/// <param name="InferredWrites">Whether clients can write, based only on the members' responses.</param>
/// <param name="Writes">The same, with the canary and real requests.</param>
public sealed record ClientAnalysis(
    DiskAnalysis Storage,
    ClientRequests Requests,
    ImmutableArray<ClientWrites?> WritesByMember,
    ClientAnswer? InferredWrites,
    DateTimeOffset? RejectingSince,
    ClientAnswer? Writes,
    ClientAnswer? Reads
)
{
    public MemberAnalysis Raft => Storage.Raft;

    public HostAnalysis Services => Storage.Services;

    public ClusterSnapshot Snapshot => Storage.Snapshot;

    /// <summary>The names of the access services that do not respond.</summary>
    public IEnumerable<string> DeadAccess =>
        Snapshot
            .Canaries.Where(canary => canary.IsUnresponsive)
            .Select(canary => canary.Access)
            .Union(Requests.Get(AccessState.Down).Select(access => access.Name));

    /// <summary>The names of the access services that fail by their own fault. One also fails alone if its IDC lacks a
    /// proxy, or if its proxy's volumes are on faulty disks; in the second case it can still read.</summary>
    public IEnumerable<string> StrandedAccess =>
        from access in Requests.Faulty
        where Requests.FailsAlone(access) && !Services.FindIdcsWithoutProxy().Any() && !DeadAccess.Contains(access.Name)
        where
            access.Recent.Reads.Fails(ClientRequests.NearlyAll)
            || (
                Services.Hosts.Unhealthy.IsEmpty
                && Storage.Health.Unhealthy.IsEmpty
                && Storage.FailingShards.IsEmpty
                && InferredWrites?.Obstacle is null
            )
        select access.Name;

    public static ClientAnalysis Analyze(MemberAnalysis raft, HostAnalysis services, DiskAnalysis storage)
    {
        var (snapshot, memory) = (raft.Snapshot, raft.Memory);
        var requests = new ClientRequests(snapshot);
        var byMember = ImmutableArray.CreateRange(raft.Members, member => ClientWrites.FromMember(storage, member));
        var inferred = Explain(storage, ClientAnswers.FromMembers(services, byMember));
        DateTimeOffset? since = inferred?.Obstacle is null ? null : memory.RejectingSince ?? snapshot.At;
        var writes = requests.AddTo(ClientAnswers.Write(snapshot, inferred, since), traffic => traffic.Writes);
        var reads = requests.AddTo(ClientAnswers.Read(services), traffic => traffic.Reads);
        return new(
            storage,
            requests,
            byMember,
            inferred,
            since,
            Steady(Explain(storage, writes), memory.FailedPercent.Writes),
            Steady(reads, memory.FailedPercent.Reads)
        );
    }

    /// <summary>Whether all blobnodes are up again while the statistics of members still say otherwise.</summary>
    private static bool AreHostsRecovering(DiskAnalysis storage, ClientAnswer answer) =>
        !storage.Services.Hosts.GetUnavailable(ServiceRecord.Blobnode).Any()
        && (
            storage.Snapshot.Services.GetReturnedBlobnodes(storage.Snapshot.At).Count > 0
            || (
                answer is { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
                && storage.Raft.MemberFault?.MayShowInStatistics(storage.Snapshot.At) is true
            )
            || storage
                .Snapshot.Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
                .Any(idc => idc.Expired > storage.CountExpired(ServiceRecord.Blobnode, idc))
        );

    /// <summary>Replaces the obstacle with its root cause, if a faulty member or outdated disk statistics only make
    /// hosts or volumes appear to be missing.</summary>
    private static ClientAnswer? Explain(DiskAnalysis storage, ClientAnswer? answer)
    {
        if (
            answer?.Obstacle
            is not (WriteObstacle.Hosts or WriteObstacle.Volumes or WriteObstacle.CodeModes or WriteObstacle.Canary)
        )
        {
            return answer;
        }

        // If heartbeats of running hosts expire, blame a hung member even if it still takes part in raft.
        var isRecovering = AreHostsRecovering(storage, answer);
        return Blame(WriteObstacle.Hangs, member => member.IsHung || (isRecovering && member.Http == HttpState.Hung))
            ?? Blame(WriteObstacle.Vanished, member => member.BlocksHeartbeats)
            ?? Blame(WriteObstacle.CutOff, member => member.Raft == RaftStanding.Partitioned)
            ?? (
                isRecovering && answer.Obstacle != WriteObstacle.Canary
                    ? answer with
                    {
                        Obstacle = WriteObstacle.Returning,
                        Where = [],
                    }
                    : answer
            );

        ClientAnswer? Blame(WriteObstacle obstacle, Func<MemberHealth, bool> isAtFault) =>
            storage.Raft.Members.Any(isAtFault)
                ? answer with
                {
                    Obstacle = obstacle,
                    Where = [.. storage.Raft.Members.Where(isAtFault).Select(member => member.Name)],
                }
                : null;
    }

    /// <summary>Keeps the previous percentage while it is within a fifth, because it becomes a label value.</summary>
    private static ClientAnswer? Steady(ClientAnswer? answer, int? before) =>
        answer?.FailedPercent is { } now && before is { } old && Math.Abs(now - old) * 5 <= now
            ? answer with
            {
                FailedPercent = old,
            }
            : answer;
}
