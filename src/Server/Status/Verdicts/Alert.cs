using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Analysis.Paging;
using Clustermgr.Configuration;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>A pending or firing alert of a cluster, with its rendered texts.</summary>
/// <param name="Name">The alert name without the prefix "Clustermgr", such as QuorumDown.</param>
/// <param name="Subject">The affected member, peer, disk, IDC or switch; empty for the whole cluster.</param>
/// <param name="Sentence">A one-line description of the problem, with the current values.</param>
internal sealed record Alert(string Name, Severity Severity, string Subject, string Sentence)
{
    /// <summary>The value of the cluster label on alerts that are not about a single cluster.</summary>
    public const string AllClusters = "all clusters";

    public static readonly TimeSpan Outlook = TimeSpan.FromHours(1);

    public string Summary { get; init; } = Sentence;

    /// <summary>The labels that identify the subject. Name and key together are unique within a cluster.</summary>
    public string Key { get; init; } = "";

    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The raw value of the severity label, such as critical, which Alertmanager routes by.</summary>
    public string SeverityLabel { get; init; } = "";

    /// <summary>The name of the affected member; empty if the alert is not about a member.</summary>
    public string Member { get; init; } = "";

    public ConditionKind? Kind { get; init; }

    /// <summary>The CLI command that the rule suggests as the next step; empty if the rule suggests none.</summary>
    public string Command { get; init; } = "";

    /// <summary>The labels that Alertmanager gets. They differ for a ticket about a cluster.</summary>
    public ImmutableSortedDictionary<string, string> SentLabels
    {
        get => field ?? Labels;
        init;
    }

    public bool IsPage => Severity == Severity.Page;

    public bool IsTestPage => Name == nameof(Clustermgr.Sources.TestPage);

    public bool IsFiring => FiresAt is null;

    /// <summary>The condition that raised this alert. If only a PromQL rule decides the condition, or it has cleared,
    /// this is a cluster-wide placeholder of the same kind.</summary>
    public Condition? Condition { get; private init; }

    /// <summary>The page that this alert delivers; null for other alerts.</summary>
    public Page? Page { get; private init; }

    public Incident? Incident { get; private init; }

    public PageKey? PageKey =>
        Enum.TryParse<PageKind>(Name, out var kind)
            ? PageKey.Parse(kind, GetLabel("subject"), GetLabel("host"), GetLabel("disk_id"))
            : null;

    /// <summary>Deletions may have been stopped on purpose, so their command only lists the switches.</summary>
    public bool HasFix =>
        Command.Length > 0 && Name is "TaskSwitchOff" or "TaskSwitchUnexpected" && GetLabel("task") != "blob_delete";

    /// <summary>The title of the incident that the sentence describes; null if the rule has its own text.</summary>
    public string? IncidentTitle { get; init; }

    /// <summary>The wall-clock time at which the exporter first saw the alert's expression match.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether the alert was already active at startup, so the problem may have begun earlier.</summary>
    public bool MayBeOlder { get; init; }

    /// <summary>When the pending alert will fire. Null if it is firing, or if a one-off check counts it as
    /// firing.</summary>
    public DateTimeOffset? FiresAt { get; init; }

    public DateTimeOffset? FiredAt { get; init; }

    public string Anchor => $"clustermgr{Name.ToLowerInvariant()}";

    /// <summary>Sets the alert's condition, page and incident.</summary>
    public Alert Link(ClusterAnalysis analysis)
    {
        var (name, key) = (GetLabel("condition"), PageKey);
        var subject = Clustermgr.Analysis.Conditions.Subject.FromLabels(GetLabel);
        var condition = analysis.Diagnosis.Holding.FirstOrDefault(held =>
            held.Kind.Name == name && held.Subject == subject
        ) ?? Kind?.No;
        var page = key is null
            ? null
            : analysis
                .Paging.Open.Concat(analysis.Paging.Pending.Select(pending => pending.Page))
                .FirstOrDefault(one => one.Key == key);
        return this with
        {
            Condition = condition,
            Page = page,
            Incident = analysis.FindIncident(condition)
                ?? analysis.Incidents.FirstOrDefault(incident => incident.Cause == page?.Cause),
        };
    }

    /// <summary>Whether the alert stays pending for longer than <see cref="Outlook"/>. For example, a repaired disk may
    /// wait days for its replacement while the cluster is healthy.</summary>
    public bool IsLongPending(DateTimeOffset now) => FiresAt - now > Outlook;

    private string GetLabel(string name) => Labels.GetValueOrDefault(name, "");
}
