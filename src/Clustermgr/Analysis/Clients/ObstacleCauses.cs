using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Analysis.Members;
using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Clients;

/// <summary>Finds what is behind an apparent lack of hosts or volumes.</summary>
internal static class ObstacleCauses
{
    /// <summary>Replaces the obstacle with its root cause, if a faulty member or outdated disk statistics only make
    /// hosts or volumes appear to be missing.</summary>
    public static ClientAnswer? Explain(DiskAnalysis storage, ClientAnswer? answer)
    {
        if (
            answer
            is not (
                { Obstacle: WriteObstacle.Hosts or WriteObstacle.Volumes or WriteObstacle.CodeModes }
                or { IsUnexplained: true }
            )
        )
        {
            return answer;
        }

        // If heartbeats of running hosts expire, blame a hung member even if that member still takes part in raft.
        var isRecovering = AreHostsRecovering(storage, answer);
        return Blame(WriteObstacle.Hangs, member => member.IsHung || (isRecovering && member.Http == HttpState.Hung))
            ?? Blame(WriteObstacle.Vanished, member => member.BlocksHeartbeats)
            ?? Blame(WriteObstacle.CutOff, member => member.Raft == RaftStanding.Partitioned)
            ?? (
                isRecovering && !answer.IsUnexplained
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
                    MayBeHung = storage.Raft.Members.Where(isAtFault).Any(member => member.MayBeHung),
                }
                : null;
    }

    /// <summary>Dead hosts do not explain a lack of writable space while their IDC has enough others.</summary>
    private static bool CanDeadHostsExplain(DiskAnalysis storage, ClientAnswer answer)
    {
        var hosts = storage.Services.Hosts;
        return hosts
            .GetUnavailable(ServiceRecord.Blobnode)
            .Any(host => answer.Obstacle != WriteObstacle.Hosts || !HasEnoughHosts(host.Idc));

        // The spare hosts include those that are still starting, or run without their disks.
        bool HasEnoughHosts(string idc) =>
            DiskFacts.GetSpareHosts(storage).Any(spare => spare.Idc == idc && spare.Hosts >= 0)
            && !hosts.Unhealthy.Any(host => host.Idc == idc && host.Liveness is Liveness.Starting or Liveness.DiskLost);
    }

    /// <summary>Whether enough blobnodes are up again while the statistics of members still say otherwise.</summary>
    private static bool AreHostsRecovering(DiskAnalysis storage, ClientAnswer answer) =>
        !CanDeadHostsExplain(storage, answer)
        && (
            storage.Snapshot.Services.GetReturnedBlobnodes(storage.Snapshot.At).Count > 0
            || (
                answer is { Obstacle: WriteObstacle.Hosts, Where.IsEmpty: true }
                && storage.Raft.MemberFault?.MayShowInStatistics(storage.Snapshot.At) is true
            )
            || storage
                .Snapshot.Members.SelectMany(member => member.Reading?.Blobnodes?.Idcs ?? [])
                .Any(idc =>
                    idc.Expired > storage.CountUnusable(idc)
                    || idc.Expired > storage.CountExpired(ServiceRecord.Blobnode, idc)
                )
        );
}
