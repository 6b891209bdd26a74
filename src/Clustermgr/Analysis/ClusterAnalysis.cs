namespace Clustermgr.Analysis;

/// <summary>The whole analysis of a cluster, and its last stage: the incidents. It is a pure function of the snapshot
/// and the memory; docs/architecture.md describes the stages.</summary>
public sealed class ClusterAnalysis : ConditionAnalysis
{
    private ClusterAnalysis? _whole;

    public override ClusterAnalysis Whole => _whole ?? this;

    /// <summary>As this round finds them, worst first. The history records these.</summary>
    public ImmutableArray<Incident> FoundIncidents => field.IsDefault ? field = IncidentFinder.Find(this) : field;

    /// <summary>As people are shown them: see <see cref="LeadingIncident"/>.</summary>
    public ImmutableArray<Incident> Incidents =>
        field.IsDefault ? field = LeadingIncident.AddSecondFault(LeadingIncident.Hold(this, FoundIncidents)) : field;

    /// <summary>What a scrape shows. A sidecar shows only its own member, and the rules combine the sidecars: in a split
    /// network, each of them takes the members on the other side for dead.</summary>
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
                SafeToRestart = Snapshot.MayBePartitioned ? default : [SafeToRestart[index]],
                _whole = Snapshot.MayBePartitioned ? null : this,
            };
        }
    }

    /// <summary>Analyzes a snapshot without any memory of earlier ones.</summary>
    public static ClusterAnalysis FromSnapshot(ClusterSnapshot snapshot) => new() { Snapshot = snapshot };

    /// <summary>Whether a condition that would show this cause cannot be decided at the moment.</summary>
    public bool CannotRuleOut(string cause) =>
        Conditions.Any(condition =>
            condition.State == ConditionState.Unknown
            && Causes.All.Any(row => row.Name == cause && row.Explains.Contains(condition.Kind))
        );

    /// <returns>Null if no incident explains the condition.</returns>
    public Incident? FindIncident(Condition? condition) =>
        condition is null ? null : Incidents.FirstOrDefault(incident => incident.Explains(condition));

    /// <summary>The description of an alert about a condition that holds. It begins with the cause and the
    /// remediation.</summary>
    public string Describe(Condition condition) =>
        FindIncident(condition) switch
        {
            // The incident's title names only the first of several hosts.
            { Fault: not null } incident
                when condition.Kind.Scope == ConditionScope.Host && FindHolding(condition.Kind).Skip(1).Any() =>
                incident.Describe([], condition.Sentences[0]),
            { Fault: not null } incident => incident.Describe(condition.Sentences),
            _ => Incident.Join(condition.Sentences),
        };
}
