using Clustermgr.Analysis;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Metrics.Families;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Documents;

namespace ClustermgrExporter.Alerting.Evaluation;

/// <summary>Writes the annotations of a cluster's tickets from its conditions. A summary or a description in
/// tickets.yaml takes precedence.</summary>
internal sealed class TicketTexts(ClusterAnalysis analysis, AlertTemplateGlobals site, Instant at)
{
    private const int MaxFields = 10;

    private readonly ILookup<(string, Subject), ConditionText> _texts = ConditionText
        .List(analysis)
        .ToLookup(text => (text.Condition.Kind.Name, text.Condition.Subject));

    private Dictionary<ConditionKind, Impact> Impacts =>
        field ??= ConditionText.GetImpacts(_texts.SelectMany(same => same));

    private string Cluster => analysis.Snapshot.Cluster;

    public AlertTexts Write(ActiveAlert ticket)
    {
        var own = ticket.Rule.Annotations.ToDictionary();
        var labels = ticket.Labels;
        var name = own.Remove("condition", out var named) ? named.Text : labels["condition"];
        var subject = Subject.FromLabels(label => labels[label]);
        var found = _texts[(name, subject)].FirstOrDefault();
        if (found is null && !analysis.Diagnosis.CanDecide && ticket.Texts is { } last)
        {
            return last;
        }

        var (title, text) = (found?.Title, found?.Text);
        var kind = ConditionKind.Find(labels["condition"]);
        var annotations = new Dictionary<string, string>
        {
            ["runbook_url"] = GetRunbook(ticket.Rule),
            ["dashboard_url"] = GetDashboard(ticket.Rule),
            ["summary"] = $"{Cluster}: {title ?? name.Replace('_', ' ')}",
            ["description"] = text ?? DescribeAbsent(kind, subject),
        };
        if (kind is not null)
        {
            annotations["impact"] =
                $"{(Impacts.TryGetValue(kind, out var impact) ? ConditionFamilies.ToNumber(impact) : 0)}";
        }
        if (kind?.Ticket?.Command is { } command)
        {
            annotations["command"] = GetCommand(command, subject, analysis.Snapshot);
        }
        var context = AlertTexts.CreateContext(
            new(labels.Pairs) { ["text"] = text ?? GetFact(ticket) },
            ticket.Value,
            at,
            site.ExternalLabels
        );
        foreach (var (key, template) in own)
        {
            annotations[key] = AlertTexts.Render(template, context);
        }
        return new([.. annotations])
        {
            Command = annotations.GetValueOrDefault("command", ""),
            IncidentTitle =
                text is not null && annotations["description"].StartsWith(text, StringComparison.Ordinal)
                    ? title
                    : null,
            Failure = context.Failure,
        };
    }

    /// <summary>The text of a ticket that has no condition; empty if the fact is unknown.</summary>
    private string GetFact(ActiveAlert ticket) =>
        ticket.Rule.ShortName switch
        {
            "WritableSpaceRunway" => FormattableString.Invariant(
                $"{DiskFacts.GetWritableShare(analysis.ReportedStorage, ticket.Labels["node_type"])}"
            ),
            "SchemaDrift" => string.Join(
                ", ",
                analysis
                    .Snapshot.Members.Where(member => member.Name == ticket.Labels["member"])
                    .SelectMany(member => member.Reading?.SchemaFindings ?? [])
                    .Where(finding => LabelNames.ToLabel(finding.Kind) == ticket.Labels["kind"])
                    .Take(MaxFields)
                    .Select(finding => finding.Path)
            ),
            _ => "",
        };

    /// <summary>A ticket outlasts its condition if it bridges a gap, or if the condition cannot be checked.</summary>
    private string DescribeAbsent(ConditionKind? kind, Subject subject) =>
        kind is not null
        && analysis.Diagnosis.GetState(ConditionKind.ClusterBlind.No) == ConditionState.No
        && analysis.Diagnosis.GetState(kind.No with { Subject = subject }) != ConditionState.Unknown
            ? AlertTexts.RecoveredDescription
            : "No exporter can confirm this at the moment.";

    private string GetRunbook(Rule rule) =>
        $"{site.ExternalLabels.GetValueOrDefault(SiteGlobals.DocsUrl)}/runbooks.md?cluster={WebUtility.UrlEncode(Cluster)}#{rule.Name.ToLowerInvariant()}";

    private string GetDashboard(Rule rule)
    {
        var isAboutPolls = rule.ShortName is "StaleData" or "SchemaDrift";
        var cluster = $"cluster={WebUtility.UrlEncode(Cluster)}";
        return site.ExternalLabels.GetValueOrDefault("grafana_url") is { Length: > 0 } grafana
                ? $"{grafana}/d/clustermgr-{(isAboutPolls ? "exporter" : $"cluster?var-{cluster}")}"
            : site.Page is { } page ? $"{page.AbsoluteUri.TrimEnd('/')}/{(isAboutPolls ? "" : $"?{cluster}")}"
            : "";
    }

    public static string GetCommand(TicketCommand command, Subject subject, ClusterSnapshot snapshot)
    {
        var isEnabled =
            command == TicketCommand.EnableTask
            || snapshot.Switches.Any(task => task.Key == subject.Task && task.Expected is true);
        return command switch
        {
            TicketCommand.ShowDisk => Create($"disk show {subject.Disk}"),
            TicketCommand.ShowVolumes => $"{Create("status")} --volumes",
            // Deleted data cannot be recovered, so no command changes blob_delete.
            _ when command == TicketCommand.ListTasks || subject.Task == "blob_delete" => Create("task list"),
            _ => Create($"task {(isEnabled ? "enable" : "disable")} {subject.Task}"),
        };

        string Create(string subcommand) => CommandText.Create(subcommand, snapshot);
    }
}
