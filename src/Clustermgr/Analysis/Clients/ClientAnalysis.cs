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

    /// <summary>Whether clients can write, based on the members' responses and the canary results.</summary>
    public ClientAnswer? Writes
    {
        get => field ??= Explain(ClientAnswers.Write(this));
        init;
    }

    public ClientAnswer? Reads
    {
        get => field ??= ClientAnswers.Read(this);
        init;
    }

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
}
