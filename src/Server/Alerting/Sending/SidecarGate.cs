using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Decides which alerts a sidecar may open, renew and resolve, as in "The life of a page" in
/// docs/architecture.md. Alertmanager takes no vote: any sender opens or resolves an alert for all. The gate never lets
/// an open alert expire while its fault may last.</summary>
internal sealed class SidecarGate
{
    /// <summary>Without any answer for this long, the sidecar's own network may be down.</summary>
    private const double BlackoutSeconds = 30;

    /// <summary>Enough to poll the members and the other sidecars again, and to evaluate the rules.</summary>
    private const double LookAgainSeconds = 30;

    /// <summary>Enough for the hold-down of a page that only the blackout has caused.</summary>
    private const double MaxWaitSeconds = 80;

    private SidecarPages? _view;
    private ImmutableArray<Page> _pages = [];
    private Phase _phase;
    private double _phaseBegan;
    private double _now;

    /// <summary>When this sidecar started, or last was cut off or in a blackout.</summary>
    private double? _interruptedAt;

    /// <summary>Whether a page was ready to be sent when Alertmanager last answered.</summary>
    private bool _hadPage;

    private enum Phase
    {
        Steady,
        Blackout,
        LookingAgain,
    }

    /// <inheritdoc cref="SidecarReport.SteadySeconds"/>
    public int SteadySeconds => (int)(_now - _interruptedAt ?? 0);

    /// <summary>False if a repeated "resolved" could end what another sidecar has opened since.</summary>
    public bool RepeatsResolved => Snapshot.Sidecars.All(peer => peer.Report is not null);

    private ClusterSnapshot Snapshot => _view!.Snapshot;

    private bool IsAlone => Snapshot.Sidecars.All(peer => peer.State == SidecarState.NeverSeen);

    private bool LacksVotes => Snapshot.Sidecars.Any(peer => peer.State == SidecarState.WithoutVote);

    /// <param name="now">The monotonic time in seconds.</param>
    /// <param name="answeredAt">The last evaluation that followed a successful request to Alertmanager.</param>
    /// <param name="isUnreachable">Whether the last request to every Alertmanager got no response at all.</param>
    public void Advance(
        SidecarPages view,
        ImmutableArray<Page> pages,
        double now,
        double answeredAt,
        bool isUnreachable
    )
    {
        var snapshot = view.Snapshot;
        _hadPage = answeredAt >= now ? pages.Any(IsReady) : _hadPage;
        // A sidecar that is cut off ignores its peers: a peer with a login is rarely queried, so its state is old.
        var isDark =
            (isUnreachable && snapshot.IsCutOff)
            || (now - answeredAt >= BlackoutSeconds && !snapshot.Sidecars.Any(Answers));
        var next = _phase switch
        {
            Phase.Steady when isDark => Phase.Blackout,
            Phase.Steady when _view is { Snapshot.IsCutOff: true } && !snapshot.IsCutOff => Phase.LookingAgain,
            Phase.Blackout when !isDark => Phase.LookingAgain,
            // No new wait begins before the pages of this one are delivered, however often the link fails.
            Phase.LookingAgain when isDark && !_hadPage => Phase.Blackout,
            Phase.LookingAgain when answeredAt > _phaseBegan + MaxWaitSeconds => Phase.Steady,
            _ => _phase,
        };
        _interruptedAt = isDark || snapshot.IsCutOff ? now : _interruptedAt ?? now;
        _phaseBegan = next == _phase ? _phaseBegan : now;
        (_view, _pages, _phase, _now) = (view, pages, next, now);
    }

    /// <summary>Only the alerts about the sidecar's own cluster are restricted.</summary>
    public AlertMessage Restrict(ActiveAlert alert, AlertMessage message)
    {
        if (alert.Labels["cluster"] != Snapshot.Cluster)
        {
            return message;
        }
        var isPage = Enum.TryParse<PageKind>(alert.Rule.ShortName, out var kind);
        var key = PageKey.Parse(kind, alert.Labels["subject"], alert.Labels["host"], alert.Labels["disk_id"]);
        var page = _pages.FirstOrDefault(open => isPage && open.Key == key);
        var mayOpen = isPage
            ? page is not null && MayOpen(page)
            : alert is { IsActiveNow: true, Restored: false } && MayOpenWithoutVote;
        return message with
        {
            Sending = mayOpen ? SendPolicy.Always : SendPolicy.WhileOpen,
            Renewal = page is null ? Renewal.Regular : GetRenewal(page),
        };
    }

    /// <summary>The longer wait can outlast a page. A real loss of the quorum looks like a blackout, so the votes
    /// decide on that page wherever there are any.</summary>
    public bool MayOpen(Page page)
    {
        var isLeftToVotes =
            page.Key.Kind == PageKind.QuorumDown && Snapshot.Sidecars.Any(peer => peer.Report is not null);
        return IsReady(page)
            && !IsLeftToSteadyPeer(page)
            && HasWaited(page.State == PageState.Firing || isLeftToVotes ? LookAgainSeconds : MaxWaitSeconds);
    }

    /// <summary>The sidecars take no vote on tickets, and on other alerts that only the rules decide.</summary>
    public bool MayOpenWithoutVote => !Snapshot.IsCutOff && HasWaited(MaxWaitSeconds);

    /// <summary>The last sidecar that sends an alert resolves it. An unreachable one may still be sending, so its
    /// alerts are left to expire. Only QuorumDown is resolved anyway, so that the next loss of the quorum notifies.
    /// </summary>
    public bool MayResolve(AlertMessage alert) =>
        !Snapshot.IsCutOff
        && !Snapshot.Sidecars.Any(peer =>
            (Answers(peer) && Sends(peer, alert))
            || (MaySendUnseen(peer, alert) && !alert.Labels.Contains(new("alertname", "ClustermgrQuorumDown")))
        );

    /// <summary>A renewal reopens an alert that another sidecar has resolved. So it is put off while the votes are
    /// unread after an absence, a sidecar has no vote, or a restored page has not shown its fault. A sidecar that
    /// still sees the fault renews it.</summary>
    public Renewal GetRenewal(Page page) =>
        page switch
        {
            _ when IsAlone => Renewal.Regular,
            { State: PageState.Recovering, LastSeen: null } when LacksVotes => Renewal.None,
            { State: PageState.Recovering or PageState.Paused, LastSeen: null } => Renewal.Late,
            { State: PageState.Recovering } or { IsProven: false } when LacksVotes => Renewal.Late,
            _ when _phase != Phase.Steady && !MayOpen(page) => Renewal.Late,
            _ => Renewal.Regular,
        };

    /// <summary>Whether this sidecar was away since it last saw the fault, and a voting one was not. What it saw while
    /// it looked again may have been left from its absence. The sidecar that has been steady for longest leaves no
    /// page to another.</summary>
    private bool IsLeftToSteadyPeer(Page page) =>
        page.State != PageState.Firing
        && (Snapshot.At - page.LastSeen)?.TotalSeconds is { } unseen
        && unseen + LookAgainSeconds > SteadySeconds
        && _view!.GetWitnesses(page.Key).Any(peer => peer.SteadySeconds > unseen + LookAgainSeconds);

    private static bool Sends(SidecarRecord peer, AlertMessage alert) =>
        peer.LastReport?.Sending.Contains(alert.Key) is true;

    /// <summary>A sidecar that has given no report may send each alert that began before its member went away, or soon
    /// after: sidecars do not page at the same moment.</summary>
    private bool MaySendUnseen(SidecarRecord peer, AlertMessage alert)
    {
        var member = Snapshot.Members.FirstOrDefault(member => member.Name == peer.Member);
        var isUnheard = peer.LastReport is null && (peer.State != SidecarState.NeverSeen || LacksVotes);
        var wasThere =
            member?.Since is { } since && alert.StartsAt <= Snapshot.ToWallClock(since) + AlertDispatcher.Expiry;
        return member is not { Up: true } && (Sends(peer, alert) || (isUnheard && wasThere));
    }

    private static bool IsReady(Page page) => page is { IsProven: true, IsOverruled: false };

    private static bool Answers(SidecarRecord peer) => peer.State is SidecarState.Voting or SidecarState.WithoutVote;

    private bool HasWaited(double seconds) =>
        _phase == Phase.Steady || (_phase == Phase.LookingAgain && _now - _phaseBegan >= seconds);
}
