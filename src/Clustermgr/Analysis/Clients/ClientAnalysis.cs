namespace Clustermgr.Analysis.Clients;

/// <summary>The fifth stage of the analysis: whether clients can write and read.</summary>
public class ClientAnalysis : VolumeAnalysis
{
    /// <summary>For each member, in configured order: whether a client that queries it would write.</summary>
    public ImmutableArray<ClientWrites?> WritesByMember
    {
        get => field.IsDefault ? field = [.. Members.Select(member => ClientWrites.FromMember(this, member))] : field;
        init;
    }

    /// <summary>Whether clients can write, based only on the members' responses, without canary results.</summary>
    public ClientAnswer? InferredWrites => field ??= Explain(ClientAnswers.FromMembers(this));

    /// <summary>Whether clients can write, based on the members' responses, the canary and real requests.</summary>
    public ClientAnswer? Writes
    {
        get =>
            field ??= Steady(
                Explain(Requests.AddTo(ClientAnswers.Write(this), traffic => traffic.Writes)),
                Memory.FailedPercent.Writes
            );
        init;
    }

    public ClientAnswer? Reads
    {
        get =>
            field ??= Steady(
                Requests.AddTo(ClientAnswers.Read(this), traffic => traffic.Reads),
                Memory.FailedPercent.Reads
            );
        init;
    }

    public ClientRequests Requests => field ??= new(Snapshot);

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
        where Requests.FailsAlone(access) && !FindIdcsWithoutProxy().Any() && !DeadAccess.Contains(access.Name)
        where
            access.Recent.Reads.Fails(ClientRequests.NearlyAll)
            || (
                Hosts.Unhealthy.IsEmpty
                && Health.Unhealthy.IsEmpty
                && FailingShards.IsEmpty
                && InferredWrites?.Obstacle is null
            )
        select access.Name;

    internal DateTimeOffset? RejectingSince =>
        InferredWrites?.Obstacle is null ? null : Memory.RejectingSince ?? Snapshot.At;

    /// <summary>Whether all blobnodes are up again while members still count some disks as expired.</summary>
    private bool AreHostsRecovering =>
        !Hosts.GetUnavailable(ServiceRecord.Blobnode).Any()
        && (
            Snapshot.Services.GetReturnedBlobnodes(Snapshot.At).Count > 0
            || Snapshot
                .Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
                .Any(idc => idc.Expired > CountExpired(ServiceRecord.Blobnode, idc))
        );

    /// <summary>Replaces the obstacle with its root cause, if a faulty member or outdated disk statistics only make
    /// hosts or volumes appear to be missing.</summary>
    private ClientAnswer? Explain(ClientAnswer? answer)
    {
        if (
            answer?.Obstacle
            is not (WriteObstacle.Hosts or WriteObstacle.Volumes or WriteObstacle.CodeModes or WriteObstacle.Canary)
        )
        {
            return answer;
        }

        // If heartbeats of running hosts expire, blame a hung member even if it still takes part in raft.
        var isRecovering = AreHostsRecovering;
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
            Members.Any(isAtFault)
                ? answer with
                {
                    Obstacle = obstacle,
                    Where = [.. Members.Where(isAtFault).Select(member => member.Name)],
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
