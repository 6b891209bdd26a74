using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources.Hosts;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Incidents;

/// <summary>After an outage, a member counts disks as expired until its next refresh, and rejects clients meanwhile. A
/// restart makes it count at once.</summary>
internal static class StaleMembers
{
    private static readonly TimeSpan AfterReturn = TimeSpan.FromMinutes(10);

    /// <summary>Advises the next step: one follower at a time, then a transfer, which makes the leader a follower. If
    /// a restart could hide a fault or cost the quorum, the advice is to wait.</summary>
    public static Fault Advise(ConditionAnalysis analysis)
    {
        var (raft, wait) = (analysis.Raft, RemediationStep.Wait(Messages.WaitForRefresh));
        var hasReturned =
            raft.Snapshot.At - raft.MemberFault?.LastSeen < AfterReturn
            || analysis.Services.HasBlobnodeReturned(AfterReturn);
        if (
            !hasReturned
            || analysis.Clients.ForViews.Writes?.Answer is null or ClientCan.Yes
            || !AreAllDisksServed(analysis.Services)
        )
        {
            return new(Messages.HostsRecovering, wait);
        }
        var followers = raft
            .Peers.Where(peer =>
                peer is { IsLeader: false, IsVoter: true, IsHealthy: true, IneligibleReason: null, Member: not null }
            )
            .ToList();
        ImmutableArray<RemediationStep> steps =
            followers.Find(peer => IsStale(peer.Member!) && IsSafe(peer.Member!))?.Member!.Name is { } name
                ? [new(RemediationAction.StopMember, name), new(RemediationAction.StartMember, name)]
            : raft.Leader is { } leader
            && IsStale(leader)
            && IsSafe(leader)
            && followers.Find(peer => !IsStale(peer.Member!)) is { } fresh
                ? [new(RemediationAction.TransferLeadership, $"{fresh.Row.Id}")]
            : [];
        return steps.IsEmpty
            ? new(Messages.HostsRecovering, wait)
            : new(Messages.HostsRecovering, steps) { Never = Messages.NeverRestartAnotherMember };

        bool IsSafe(MemberRecord member) => raft.SafeToRestart[raft.Snapshot.Members.IndexOf(member)] is true;
    }

    private static bool IsStale(MemberRecord member) =>
        member.Reading?.Blobnodes is { Writable: 0 } space && space.Idcs.Any(idc => idc.Expired > 0);

    /// <summary>Whether every blobnode answers, with exactly the disks that are registered for it.</summary>
    private static bool AreAllDisksServed(HostAnalysis services) =>
        services.Snapshot.LastHostChunks is { } listed
        && services
            .Hosts.Get(ServiceRecord.Blobnode)
            .Where(host => host.Liveness != Liveness.Retired)
            .All(host =>
                host.Probes.Verdict == ProbeOutcome.Answers
                && host.Probes.LoadedDisks.Where(disk => !services.Snapshot.Disks.HasLeftService(disk))
                    .SequenceEqual(
                        listed
                            .GetDisks(host.Url)
                            .Select(disk => disk.Id)
                            .Where(disk => !services.Snapshot.Disks.HasLeftService(disk))
                            .Order()
                    )
            );
}
