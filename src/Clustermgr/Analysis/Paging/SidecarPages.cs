using Clustermgr.Analysis.Conditions;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;

namespace Clustermgr.Analysis.Paging;

/// <summary>How the pages of a sidecar differ, because it can lose its network together with its member. Nothing here
/// changes the pages of a central exporter.</summary>
internal sealed class SidecarPages(ClusterSnapshot snapshot)
{
    /// <summary>The faults that a process shows itself, without any member.</summary>
    private static readonly PageTrigger[] Measured =
    [
        PageTrigger.RequestsFail,
        PageTrigger.CanaryFails,
        PageTrigger.AccessDown,
        PageTrigger.ProxiesDown,
        PageTrigger.DiskHung,
    ];

    public IEnumerable<PageCandidate> Find() => FindBlindness().Concat(FindIsolatedMember());

    /// <summary>A sidecar that is cut off votes only on the quorum, its own member, and what it measures.</summary>
    public bool CanSee(PageCandidate fault) =>
        fault.Key switch
        {
            var key when HasLostCounters(key) => false,
            _ when !snapshot.IsCutOff => true,
            { Kind: PageKind.MemberFault, Subject: var member } => member == snapshot.Settings.Beside,
            { Kind: PageKind.QuorumDown } or { IsInferredFromMembers: true } => true,
            _ => Measured.Contains(fault.Trigger),
        };

    /// <summary>The last verdict on a hung disk stays while its blobnode cannot be read, but is no vote: the other
    /// sidecars may see it recover.</summary>
    public bool HasLostCounters(PageKey key) =>
        key.Kind == PageKind.DiskHung
        && snapshot.Settings.Beside is not null
        && snapshot.DiskIo.ByHost.TryGetValue(key.Host, out var disks)
        && disks.Any(io =>
            io.ReadFailure is not null
            && (key.Disk.Length == 0 || key.Disk == $"{io.Id}")
            && !snapshot.Disks.HasLeftService(io.Id)
        );

    /// <summary>A sidecar that is partitioned with its member sees a lost quorum. The others can overrule it only
    /// after their election.</summary>
    public PageCandidate DoubtLostQuorum(PageCandidate fault)
    {
        if (
            fault.Key.Kind != PageKind.QuorumDown
            || snapshot is not { MayBePartitioned: true, Settings.Beside: { } own }
        )
        {
            return fault;
        }
        fault = fault.Waiting(snapshot.Settings.Paging.GetDelay(PageTrigger.NoLeader));
        if (!snapshot.IsCutOff)
        {
            return fault;
        }
        var unreachable = snapshot.Members.Where(member => !member.Up).Select(member => member.Name);
        // Without its fault, the incident lends the page its cause, but not its words.
        return (
            fault with
            {
                Incident = fault.Incident is { } incident ? incident with { Fault = null } : null,
            }
        ).Saying(
            $"The quorum is lost, or the host of {own} is cut off.",
            $"Its sidecar cannot reach {string.Join(", ", unreachable)}.",
            $"If those members have a leader, restore the network of {own}.",
            "Otherwise bring their hosts back."
        );
    }

    /// <summary>A lost quorum that the others rule out gets no hold-down, in which any election would revive it.
    /// </summary>
    public bool SkipsHoldDown(PageKey key) =>
        key.Kind == PageKind.QuorumDown && snapshot.ClearedByPeers.Contains(key.ToLabels());

    /// <summary>A sidecar that knows no other member must assume the worst, until another one overrules it.</summary>
    private IEnumerable<PageCandidate> FindBlindness()
    {
        if (snapshot is not { AreAllMembersDown: true, Settings.Sidecar: true, Members: [var own] })
        {
            yield break;
        }
        var blind = new PageCandidate(
            new(PageKind.MonitoringBlind),
            PageTrigger.ClusterBlind,
            null,
            ConditionKind.ClusterBlind
        );
        yield return own.Outcome == Outcome.Auth
            ? blind.Saying(
                $"{own.Name} refuses the secret of its sidecar.",
                "Give that sidecar auth.secret of clustermgr."
            )
            : (blind with { Key = new(PageKind.QuorumDown), Scope = OutageScope.Cluster }).Saying(
                $"The quorum is lost, or only {own.Name} is down.",
                "Its sidecar knows no other member.",
                "Start the members that are down."
            );
    }

    /// <summary>Only its sidecar sees that a partitioned member rejects clients, and the others overrule that sidecar's
    /// lost quorum. If the other hosts are really down, this page is a duplicate.</summary>
    private IEnumerable<PageCandidate> FindIsolatedMember() =>
        from member in snapshot.Members
        where snapshot.Settings.Sidecar || (snapshot.MayBePartitioned && member.Name == snapshot.Settings.Beside)
        where member is { Up: true, Reading: { Raft.Leader: 0, Blobnodes.Writable: 0 } }
        select new PageCandidate(
            new(PageKind.MemberFault, member.Name),
            PageTrigger.MemberIsolated,
            null,
            ConditionKind.ClientsCannotWrite
        )
        {
            Scope = OutageScope.Local,
        }.Saying(
            $"{member.Name} reaches no majority, and rejects clients.",
            "If the other members have a leader, stop it until connectivity is restored.",
            "Otherwise restore the quorum first."
        );
}
