namespace ClustermgrExporter.Tests.Support;

/// <summary>Records what the exporter says during an incident.</summary>
internal sealed class IncidentTranscript
{
    private readonly StringBuilder _changes = new();
    private string _last = "";

    public HashSet<string> Causes { get; } = [];

    public HashSet<string> Titles { get; } = [];

    /// <summary>Each description of a condition, with the warning of its incident.</summary>
    public HashSet<(ConditionRole Role, string Description, string Never)> Conditions { get; } = [];

    public void Add(TimeSpan at, ClusterAnalysis analysis)
    {
        Causes.UnionWith(analysis.Incidents.Select(incident => incident.Cause.Name));
        Titles.UnionWith(analysis.Incidents.Select(incident => incident.Title));
        Conditions.UnionWith(
            from condition in analysis.Diagnosis.Holding
            where condition.Text.Length > 0
            select (condition.Kind.Role, analysis.Describe(condition), $"{analysis.FindIncident(condition)?.Never}")
        );

        var now = string.Concat(analysis.Incidents.Select(incident => Describe(incident, analysis)));
        if (now != _last)
        {
            _changes.Append(
                CultureInfo.InvariantCulture,
                $"{AlertTimeline.Clock(at)}\n{(now == "" ? "  nothing\n" : now)}\n"
            );
            _last = now;
        }
    }

    public override string ToString() => _changes.ToString();

    private static string Describe(Incident incident, ClusterAnalysis analysis)
    {
        var explained = analysis
            .Diagnosis.Conditions.Where(condition =>
                condition.State == ConditionState.Yes && incident.Explains(condition)
            )
            .Select(condition => $"{condition.Kind.Name} {condition.Subject.Member}{condition.Subject.Idc}".TrimEnd())
            .Distinct();
        return $"""
              {incident.Impact}: {incident.Title}
                do now: {string.Join(' ', incident.Instructions)}
                never: {incident.Never}
                fixed when: {incident.FixedWhen}
                explains: {string.Join(", ", explained)}

            """;
    }
}
