using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;

namespace Clustermgr.Analysis.Paging;

/// <summary>How the pages of a sidecar differ, because a sidecar can lose its network together with its member.
/// Nothing here changes the pages of a central exporter.</summary>
public sealed class SidecarPages(ClusterSnapshot snapshot)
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

    public ClusterSnapshot Snapshot => snapshot;

    /// <summary>The access services whose requests this sidecar measures.</summary>
    public IEnumerable<string> Access => snapshot.Access.All.Select(access => NameOwnHost(access.Name));

    /// <summary>The votes of 0 that count against this sidecar's pages. A peer cannot vote on whether this sidecar can
    /// read the members. A peer's vote on clients counts only if the peer measures the same access services.</summary>
    public IReadOnlyList<PageLabels> ClearedByPeers =>
        field ??= [
            .. from report in Reports
            let measuresTheSame = MeasuresTheSame(report)
            from clear in report.Clear
            where !IsOfKind(clear, PageKind.MonitoringBlind)
            where
                measuresTheSame
                || PageSubject.Parse(clear.Subject).Kind is not (SubjectKind.Cluster or SubjectKind.Requests)
                || !(IsOfKind(clear, PageKind.SomeClientsFail) || IsOfKind(clear, PageKind.AllClientsFail))
            select clear,
        ];

    private IEnumerable<SidecarReport> Reports => snapshot.Sidecars.Select(peer => peer.Report).OfType<SidecarReport>();

    /// <summary>Returns the reports of the voting sidecars to which this sidecar may leave a page. A peer cannot
    /// stand in for this sidecar's blindness, or for requests that the peer does not measure.</summary>
    public IEnumerable<SidecarReport> GetWitnesses(PageKey key) =>
        Reports.Where(report =>
            key.Kind != PageKind.MonitoringBlind && (!key.IsAboutRequests || MeasuresTheSame(report))
        );

    /// <summary>Whether a peer votes 0 on the page. While a sidecar is cut off, its QuorumDown also overrules the pages
    /// that the sidecar infers from the members. Prometheus still gets the vote on the sidecar's own member, because
    /// there the peers overrule the QuorumDown.</summary>
    public bool IsOverruled(PageKey key) =>
        (key.IsInferredFromMembers && snapshot.IsCutOff) || ClearedByPeers.Contains(key.ToLabels());

    /// <summary>If a peer sees a quorum first, this sidecar was only cut off, and was wrong to infer that clients
    /// fail. So the timers of the inferred impact are dropped. Once QuorumDown is paused, this sidecar sees the quorum
    /// too, and clients that still fail count again.</summary>
    internal PageList DropOverruledTimers(PageList pages) =>
        pages.Open.Any(page =>
            page is { Key.Kind: PageKind.QuorumDown, State: PageState.Firing or PageState.Held }
            && IsOverruled(page.Key)
        )
            ? pages with
            {
                Timers = pages.Timers.RemoveAll(timer => timer.Key.Subject == PageSubject.Clients),
            }
            : pages;

    /// <summary>Each sidecar means a different access service by 127.0.0.1, so pages name the host instead.</summary>
    internal string NameOwnHost(string text)
    {
        var own = snapshot.OwnMember;
        foreach (var access in snapshot.Access.All.Where(access => own is not null && access.Url.IsLoopback))
        {
            var host = own![..(own!.LastIndexOf(':') is > 0 and var port ? port : own.Length)];
            text = text.Replace(access.Name, $"{host}:{access.Url.Port}", StringComparison.Ordinal);
        }
        return text;
    }

    /// <summary>A sidecar that is cut off always has QuorumDown, whatever the members show.</summary>
    internal IEnumerable<PageCandidate> Find() =>
        FindBlindness()
            .Concat(FindIsolatedMember())
            .Concat(snapshot.IsCutOff ? [AssumeLostQuorum(ConditionKind.NoLeader)] : []);

    /// <summary>A sidecar that is cut off votes only on the quorum, its own member, and measured faults.</summary>
    internal bool CanSee(PageCandidate fault) =>
        fault.Key switch
        {
            var key when HasLostCounters(key) => false,
            _ when !snapshot.IsCutOff => true,
            { Kind: PageKind.MemberFault, Subject.Label: var member } => member == snapshot.OwnMember,
            { Kind: PageKind.QuorumDown } or { IsInferredFromMembers: true } => true,
            _ => Measured.Contains(fault.Trigger),
        };

    /// <summary>The last verdict on a hung disk stays while its blobnode cannot be read, but is no vote: the other
    /// sidecars may see the disk recover.</summary>
    internal bool HasLostCounters(PageKey key) =>
        key.Kind == PageKind.DiskHung
        && snapshot.Settings.Role is SidecarWithPeers
        && snapshot.DiskIo.ByHost.TryGetValue(key.Host, out var disks)
        && disks.Any(io =>
            io.ReadFailure is not null
            && (key.Disk.Length == 0 || key.Disk == $"{io.Id}")
            && !snapshot.Disks.HasLeftService(io.Id)
        );

    /// <summary>A sidecar that loses its network finds the other members unreachable some seconds before it knows that
    /// it is cut off. Meanwhile, failing requests must not page under their names.</summary>
    internal PageCandidate DoubtOtherMember(PageCandidate fault) =>
        fault.Key.Kind == PageKind.MemberFault
        && snapshot is { ReachesMajority: false, Settings.Role: SidecarWithPeers(var own) }
        && fault.Key.Subject.Label != own
            ? fault.HeldBy(PageHold.SidecarMayBeCutOff)
            : fault;

    /// <summary>A sidecar that is partitioned with its member sees a lost quorum. In Prometheus, the peers can
    /// overrule that page after their election. If the sidecar sends the page itself, no vote could arrive, so the
    /// page does not wait. The texts of the page, and of the inferred impact, state the doubt.</summary>
    internal PageCandidate DoubtLostQuorum(PageCandidate fault)
    {
        var isQuorum = fault.Key.Kind == PageKind.QuorumDown;
        if (
            !(isQuorum || (fault.Key.Subject == PageSubject.Clients && snapshot.IsCutOff))
            || snapshot.ReachesMajority
            || snapshot.Settings.Role is not SidecarWithPeers(var own)
        )
        {
            return fault;
        }
        fault = fault.HeldBy(PageHold.OthersMayElect, isQuorum && !snapshot.Settings.Paging.SendsAlways);
        var unreachable = snapshot.Members.Where(member => !member.Up).Select(member => member.Name);
        return (fault with { IgnoresIncidentText = true }).WithSentences(
            $"{(isQuorum ? "The quorum is lost" : "No client can write")}, or the host of {own} is cut off.",
            $"Its sidecar cannot reach {string.Join(", ", unreachable)}.",
            $"If those members have a leader, restore the network of {own}.",
            "Otherwise bring their hosts back."
        );
    }

    /// <summary>Returns the pages that a dead proxy or access service opens under its own name.</summary>
    internal PageKey[] GetKeys(ProcessKey process)
    {
        var subject = NameOwnHost(process.Address);
        return process.Service switch
        {
            ProcessKey.ProxiesOfIdc => [PageKey.ForProxies(subject), PageKey.AllProxies],
            ProcessKey.Access =>
            [
                PageKey.Named(PageKind.SomeClientsFail, subject),
                PageKey.Named(PageKind.AllClientsFail, subject),
            ],
            _ => [],
        };
    }

    private bool MeasuresTheSame(SidecarReport peer) => !Access.Except(peer.Access).Any();

    private static PageCandidate AssumeLostQuorum(ConditionKind needs) =>
        new(new(PageKind.QuorumDown), PageTrigger.ClusterBlind, null, needs) { Scope = OutageScope.Cluster };

    private static bool IsOfKind(PageLabels page, PageKind kind) => page.Page == LabelNames.ToLabel(kind);

    /// <summary>A sidecar that knows no other member must assume the worst, until a peer overrules the page.</summary>
    private IEnumerable<PageCandidate> FindBlindness()
    {
        if (snapshot is not { AreAllMembersDown: true, Settings.Role: LoneSidecar, Members: [var own] })
        {
            yield break;
        }
        var lost = AssumeLostQuorum(ConditionKind.ClusterBlind);
        yield return own.Outcome == Outcome.Auth
            ? (lost with { Key = new(PageKind.MonitoringBlind), Scope = null }).WithSentences(
                $"{own.Name} refuses the secret of its sidecar.",
                "Give that sidecar auth.secret of clustermgr."
            )
        : own.Outcome == Outcome.Tls
            ? lost.WithSentences(
                $"The certificate check fails for {own.Name}, so the quorum is unknown.",
                $"{own.Detail}."
            )
        : lost.WithSentences(
            $"The quorum is lost, or only {own.Name} is down.",
            "Its sidecar knows no other member.",
            "Start the members that are down."
        );
    }

    /// <summary>Only the member's own sidecar sees that a partitioned member rejects clients, and the peers overrule
    /// that sidecar's QuorumDown. If the other hosts are really down, this page is a duplicate.</summary>
    private IEnumerable<PageCandidate> FindIsolatedMember() =>
        from member in snapshot.Members
        where snapshot.Settings.Role is LoneSidecar || (!snapshot.ReachesMajority && member.Name == snapshot.OwnMember)
        where member is { Up: true, Reading: { Raft.Leader: 0, Blobnodes.Writable: 0 } }
        select new PageCandidate(
            PageKey.Named(PageKind.MemberFault, member.Name),
            PageTrigger.MemberIsolated,
            null,
            ConditionKind.ClientsCannotWrite
        )
        {
            Scope = OutageScope.Local,
        }.WithSentences(
            $"{member.Name} reaches no majority, and rejects clients.",
            "If the other members have a leader, stop it until connectivity is restored.",
            "Otherwise restore the quorum first."
        );
}
