using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using Clustermgr.Sources;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>An immutable view of one cluster's analysis and alerts, so that readers never see a partial update. Metrics
/// are rendered per scrape, because most analyses are replaced before any scrape reads them.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed record ClusterStatus(ClusterAnalysis Analysis, RenderFault? Fault = null)
{
    private Lazy<ImmutableArray<Alert>>? _linkedAlerts;

    /// <summary>The constructor that <c>with</c> calls. It does not copy the linked alerts, because the copy may get
    /// another analysis.</summary>
    private ClusterStatus(ClusterStatus original)
    {
        Analysis = original.Analysis;
        Fault = original.Fault;
        Evaluated = original.Evaluated;
        Tickets = original.Tickets;
    }

    /// <summary>The result of the last evaluation of the alert rules; null before the first.</summary>
    public AlertList? Evaluated { get; init; }

    public ImmutableArray<Ticket> Tickets { get; init; } = [];

    public ClusterSnapshot Snapshot => Analysis.Snapshot;

    public ImmutableArray<Incident> Incidents => Analysis.Incidents;

    /// <summary>The pending and firing alerts, worst first. Empty until every member has been polled, because partial
    /// data would look like a failure.</summary>
    public ImmutableArray<Alert> Alerts => IsEvaluated ? LinkAlerts() : [];

    /// <summary>Null also while no space is writable, unless the disks are known to be full.</summary>
    public SpaceForecast? SpaceLasts => SpaceForecast.IsFull(Analysis) is false ? null : Evaluated?.SpaceLasts;

    public ClusterVerdict Verdict => ClusterVerdict.FromStatus(this);

    /// <summary>The cluster's status as text, or a "not polled yet" message before the first evaluation.</summary>
    public Message VerdictMessage => IsEvaluated ? Verdict.Words : Messages.NotPolledYet;

    public string VerdictText => $"{VerdictMessage}";

    public AlertCounts Counts => AlertCounts.Of(Alerts.Select(alert => (alert.IsPage, alert.IsFiring)));

    /// <summary>Whether somebody is being woken for a fault that is not over, or clients are at risk.</summary>
    public bool IsCritical
    {
        get
        {
            if (IsOver)
            {
                return false;
            }
            var isUrgent = Incidents is [{ IsUrgent: true }, ..];
            var isOnlyIncidentOver = Incidents is [{ IsOver: true }];
            return isUrgent || (HasFiringPage && !isOnlyIncidentOver);
        }
    }

    /// <summary>Whether the cluster has recovered while its alerts are still firing.</summary>
    public bool IsOver =>
        Incidents.IsEmpty
        && Firing.Any()
        && Firing.All(IsFaultGone)
        && !Alerts.Any(IsAboutToFire)
        && !ShowsFailingClients;

    /// <summary>Whether the tiles say that clients fail. A canary's last attempt can be older than the end of its
    /// incident.</summary>
    public bool ShowsFailingClients =>
        Analysis.Clients.ForViews
            is
                ({ Answer: not ClientCan.Yes, Failing.IsEmpty: false }, _)
                or
                (_, { Answer: not ClientCan.Yes, Failing.IsEmpty: false });

    /// <summary>Sorts a fault that is over after all live ones, whatever still fires for it.</summary>
    public int Urgency =>
        IsOver ? 1
        : Incidents is [{ IsOver: true }] && Alerts.All(alert => alert.Incident is not null) ? 2
        : AlertCounts
            .Of(Alerts.Where(alert => !IsLeftOver(alert)).Select(alert => (alert.IsPage, alert.IsFiring)))
            .GetUrgency(Verdict.Kind, Incidents.FirstOrDefault()?.Impact);

    private bool IsEvaluated => Snapshot.PolledOnce && Evaluated is not null;

    private IEnumerable<Alert> Firing => Alerts.Where(alert => alert.IsFiring);

    private bool HasFiringPage =>
        Firing.Any(alert => alert is { IsPage: true, IsTestPage: false } && !IsLeftOver(alert));

    public IEnumerable<Alert> GetPages(Incident incident) =>
        Alerts.Where(alert => alert.IsPage && alert.Incident == incident);

    /// <param name="isPreview">True for a provisional result, which leaves the tickets as they are.</param>
    public ClusterStatus WithAlerts(AlertList alerts, bool isPreview) =>
        this with
        {
            Evaluated = alerts,
            Tickets = isPreview ? Tickets : Ticket.From(alerts, Tickets, Snapshot),
        };

    private ImmutableArray<Alert> LinkAlerts()
    {
        _linkedAlerts ??= new(() => Evaluated!.Link(Analysis));
        return _linkedAlerts.Value;
    }

    private bool IsLeftOver(Alert alert) => alert.Incident is null && IsFaultGone(alert);

    private bool IsAboutToFire(Alert alert) =>
        alert is { IsFiring: false, Condition: { } condition }
        && !alert.IsLongPending(Snapshot.WallClockAt)
        && Analysis.Diagnosis.GetState(condition) == ConditionState.Yes;

    /// <summary>Whether a firing alert only waits to resolve.</summary>
    public bool IsFaultGone(Alert alert)
    {
        if (alert.FiredAt is null)
        {
            return false;
        }
        return alert.Condition is { } condition
            ? Analysis.Diagnosis.GetState(condition) == ConditionState.No
            : alert.Page is { State: PageState.Recovering or PageState.Resolved }
                // A page that has just resolved fires until the rules have run again.
                || (alert is { Page: null, PageKey: not null } && Snapshot.LinearizableReadUp is true);
    }
}
