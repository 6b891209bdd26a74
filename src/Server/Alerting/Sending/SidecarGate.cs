using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Decides which alerts a sidecar may open, renew and resolve, as in "The life of a page" in
/// docs/architecture.md. Alertmanager takes no vote: any sender opens or resolves an alert for all. The gate never lets
/// an open alert expire.</summary>
internal sealed class SidecarGate
{
    /// <summary>Without any answer for this long, the sidecar's own network may be down.</summary>
    private const double BlackoutSeconds = 30;

    /// <summary>Enough to poll the members and the other sidecars again, and to evaluate the rules.</summary>
    private const double LookAgainSeconds = 30;

    /// <summary>Enough for the hold-down of a page that only the blackout has caused.</summary>
    private const double MaxWaitSeconds = 80;

    private ClusterSnapshot? _snapshot;
    private ImmutableArray<Page> _pages = [];
    private Phase _phase;
    private double _phaseBegan;
    private double _now;

    /// <summary>Whether a page was ready to be sent when Alertmanager last answered.</summary>
    private bool _hadPage;

    private enum Phase
    {
        Steady,
        Blackout,
        LookingAgain,
    }

    /// <summary>False if a repeated "resolved" could end what another sidecar has opened since.</summary>
    public bool RepeatsResolved => _snapshot!.Sidecars.All(peer => peer.Report is not null);

    /// <param name="now">The monotonic time in seconds.</param>
    /// <param name="answeredAt">The last evaluation that followed a successful request to Alertmanager.</param>
    /// <param name="isUnreachable">Whether the last request to every Alertmanager got no response at all.</param>
    public void Advance(
        ClusterSnapshot snapshot,
        ImmutableArray<Page> pages,
        double now,
        double answeredAt,
        bool isUnreachable
    )
    {
        _hadPage = answeredAt >= now ? pages.Any(IsReady) : _hadPage;
        // A sidecar that is cut off ignores its peers: a peer with a login is rarely queried, so its state is old.
        var isDark =
            (isUnreachable && snapshot.IsCutOff)
            || (now - answeredAt >= BlackoutSeconds && !snapshot.Sidecars.Any(Answers));
        var next = _phase switch
        {
            Phase.Steady when isDark => Phase.Blackout,
            Phase.Steady when _snapshot is { IsCutOff: true } && !snapshot.IsCutOff => Phase.LookingAgain,
            Phase.Blackout when !isDark => Phase.LookingAgain,
            // No new wait begins before the pages of this one are delivered, however often the link fails.
            Phase.LookingAgain when isDark && !_hadPage => Phase.Blackout,
            Phase.LookingAgain when answeredAt > _phaseBegan + MaxWaitSeconds => Phase.Steady,
            _ => _phase,
        };
        _phaseBegan = next == _phase ? _phaseBegan : now;
        (_snapshot, _pages, _phase, _now) = (snapshot, pages, next, now);
    }

    /// <summary>Only the compact rules about the sidecar's own cluster are restricted.</summary>
    public AlertMessage Restrict(ActiveAlert alert, AlertMessage message, AlertRules rules)
    {
        if (alert.Labels["cluster"] != _snapshot!.Cluster || rules.Profile.Shipped != RuleProfile.Compact)
        {
            return message;
        }
        var isPage = Enum.TryParse<PageKind>(alert.Rule.ShortName, out var kind);
        var key = new PageKey(kind, alert.Labels["subject"], alert.Labels["host"], alert.Labels["disk_id"]);
        var page = _pages.FirstOrDefault(open => isPage && open.Key == key);
        var mayOpen = isPage
            ? page is not null && MayOpen(page)
            : alert is { IsActiveNow: true, Restored: false } && MayOpenWithoutVote;
        return message with
        {
            Sending = mayOpen ? SendPolicy.Always : SendPolicy.WhileOpen,
            IsRenewedLate = page is not null && MayBeResolved(page),
        };
    }

    /// <summary>The longer wait can outlast a page. A real loss of the quorum looks like a blackout, so the votes
    /// decide on that page wherever there are any.</summary>
    public bool MayOpen(Page page)
    {
        var isLeftToVotes =
            page.Key.Kind == PageKind.QuorumDown && _snapshot!.Sidecars.Any(peer => peer.Report is not null);
        return IsReady(page)
            && HasWaited(page.State == PageState.Firing || isLeftToVotes ? LookAgainSeconds : MaxWaitSeconds);
    }

    /// <summary>The sidecars take no vote on tickets, and on other alerts that only the rules decide.</summary>
    public bool MayOpenWithoutVote => !_snapshot!.IsCutOff && HasWaited(MaxWaitSeconds);

    /// <summary>The last sidecar that sends an alert resolves it. An unreachable one may still be sending, so its
    /// alerts are left to expire. Only QuorumDown is resolved anyway, so that the next loss of the quorum notifies.
    /// </summary>
    public bool MayResolve(AlertMessage alert) =>
        !_snapshot!.IsCutOff
        && !_snapshot.Sidecars.Any(peer =>
            peer.LastReport?.Sending.Contains(alert.Key) is true
            && (
                Answers(peer) || (!IsMemberUp(peer) && !alert.Labels.Contains(new("alertname", "ClustermgrQuorumDown")))
            )
        );

    /// <summary>A sidecar without a vote may have resolved a page whose fault is gone, or that this one has only
    /// restored. A renewal would reopen it.</summary>
    public bool MayBeResolved(Page page) =>
        (page.State == PageState.Recovering || !page.IsProven)
        && _snapshot!.Sidecars.Any(peer => peer.State == SidecarState.WithoutVote);

    private static bool IsReady(Page page) => page is { IsProven: true, IsOverruled: false };

    private static bool Answers(SidecarRecord peer) => peer.State is SidecarState.Voting or SidecarState.WithoutVote;

    private bool IsMemberUp(SidecarRecord peer) =>
        _snapshot!.Members.Any(member => member.Name == peer.Member && member.Up);

    private bool HasWaited(double seconds) =>
        _phase == Phase.Steady || (_phase == Phase.LookingAgain && _now - _phaseBegan >= seconds);
}
