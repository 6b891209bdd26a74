namespace Clustermgr.Analysis;

/// <summary>The complete analysis of a cluster, whose last stages find incidents and pages. The analysis is a pure
/// function
/// of the snapshot and the memory; docs/architecture.md describes the stages.</summary>
public sealed class ClusterAnalysis : ConditionAnalysis
{
    private ClusterAnalysis? _whole;

    public override ClusterAnalysis Whole => _whole ?? this;

    /// <summary>The incidents found in this round of polls, worst first, as the history records them.</summary>
    public ImmutableArray<Incident> FoundIncidents => field.IsDefault ? field = IncidentFinder.Find(this) : field;

    /// <summary>The incidents as displayed, with the first title stabilized by <see cref="LeadingIncident"/>.</summary>
    public ImmutableArray<Incident> Incidents =>
        field.IsDefault ? field = LeadingIncident.AddSecondFault(LeadingIncident.Hold(this, FoundIncidents)) : field;

    public PageList Paging
    {
        get => field ??= new Pager(this, Memory.Paging).Decide(FoundIncidents);
        private init;
    }

    /// <summary>The analysis that /metrics exposes. A sidecar exposes only its own member, and the alerting rules
    /// combine all sidecars, because in a network partition each sidecar sees the other side as down.</summary>
    public ClusterAnalysis Scraped
    {
        get
        {
            if (Snapshot.Settings.Beside is not { } name)
            {
                return this;
            }

            var index = Snapshot.Members.Index().First(member => member.Item.Name == name).Index;
            var snapshot = Snapshot with
            {
                Members = [Snapshot.Members[index]],
                Settings = Snapshot.Settings with { Sidecar = true, Beside = null },
            };
            return new()
            {
                Snapshot = snapshot,
                Memory = Memory with { Conditions = [], Leading = null },
                MemberFault = MemberFault,
                Hosts = Hosts,
                Paging = Paging,
                SafeToRestart = Snapshot.MayBePartitioned ? default : [SafeToRestart[index]],
                _whole = Snapshot.MayBePartitioned ? null : this,
            };
        }
    }

    public static ClusterAnalysis FromSnapshot(ClusterSnapshot snapshot) => new() { Snapshot = snapshot };

    /// <summary>Whether a condition that would indicate this cause is currently unknown.</summary>
    public bool CannotRuleOut(string cause) =>
        Conditions.Any(condition =>
            condition.State == ConditionState.Unknown
            && Causes.All.Any(row => row.Name == cause && row.Explains.Contains(condition.Kind))
        );

    public Incident? FindIncident(Condition? condition) =>
        condition is null ? null : Incidents.FirstOrDefault(incident => incident.Explains(condition));

    /// <summary>Builds the alert description for an active condition, starting with cause and remediation.</summary>
    public string Describe(Condition condition) =>
        FindOwnIncident(condition)?.Describe(condition.Sentences) ?? Incident.Join(condition.Sentences);

    public string GetTitle(Condition condition) =>
        FindOwnIncident(condition)?.Title ?? Incident.Shorten(condition.Title);

    /// <summary>The incident of a condition with a known cause, reduced to the condition's disk or host.</summary>
    public Incident? FindOwnIncident(Condition condition) =>
        FindIncident(condition) is { Fault: not null } incident ? incident.Narrow(condition.Subject) ?? incident : null;
}
