using Clustermgr.Analysis;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Evaluation;

/// <summary>Describes the active alerts of an evaluator for people: in order, with their subjects and texts.</summary>
internal sealed class AlertListing(ClusterRuleEvaluator evaluator)
{
    /// <summary>Labels that do not identify the subject of an alert.</summary>
    private static readonly ImmutableArray<string> CommonLabels =
    [
        "alertname",
        "cluster",
        "condition",
        "cubefs_cluster",
        "exported_cluster",
        "page",
        "severity",
    ];

    /// <summary>Alerts that become active within this many seconds of startup may predate the exporter.</summary>
    private const double StartupWindowSeconds = 15;

    private readonly Dictionary<string, string> _memberNames = new(StringComparer.Ordinal);

    public SpaceForecaster Space { get; } = new();

    public void LearnMemberNames(ClusterAnalysis analysis)
    {
        foreach (var member in analysis.Snapshot.Members.Where(member => member.NodeId is not null))
        {
            _memberNames[member.NodeId!.Value.ToString(CultureInfo.InvariantCulture)] = member.Name;
        }
    }

    public AlertList GetResult(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall)
    {
        // A custom rules file may define a ticket and a page with the same name; keep the more severe alert.
        var namesakes = GetAlerts(alerts, at, wall).ToLookup(alert => (alert.Name, alert.Key));
        return new(
            [.. namesakes.Select(same => same.First())],
            evaluator
                .Failures.Select(failure => $"{failure.Key}: {failure.Value}")
                .FirstOrDefault(evaluator.Rules.Failure)
        )
        {
            Outranked = [.. namesakes.SelectMany(same => same.Skip(1))],
            PagesWithoutFor = evaluator.Rules.PagesWithoutFor,
            SpaceLasts = Space.Find(at, isPaging: namesakes.Any(same => same.Key.Name == "WritableSpaceCritical")),
        };
    }

    public IEnumerable<Alert> GetAlerts(IEnumerable<ActiveAlert> alerts, Instant at, DateTimeOffset wall) =>
        alerts
            .Where(alert => !BuiltInRules.IsWatchdog(alert.Rule))
            .OrderByDescending(alert => evaluator.Rules.GetSeverity(alert.Labels["severity"]))
            .ThenBy(alert => evaluator.Rules.All.IndexOf(alert.Rule, 0, ReferenceEqualityComparer.Instance))
            .ThenBy(alert => alert.Labels.ToString(), StringComparer.Ordinal)
            .Select(alert => CreateAlert(alert, at, wall));

    public ImmutableSortedDictionary<string, string> GetSentLabels(ActiveAlert alert) =>
        evaluator.Rules.Tickets.Rules.Contains(alert.Rule.Name)
            ? evaluator.Rules.Tickets.GetLabels(alert, GetSubject(GetSubjectLabels(alert)))
            : alert.SortedLabels;

    private static Dictionary<string, string> GetSubjectLabels(ActiveAlert alert) =>
        alert.Labels.Pairs.Where(label => !CommonLabels.Contains(label.Key)).ToDictionary();

    /// <summary>Builds the subject of an alert from its labels. The format is part of the JSON API.</summary>
    private string GetSubject(Dictionary<string, string> labels) =>
        labels switch
        {
            _ when labels.TryGetValue("subject", out var subject) => subject,
            _ when labels.TryGetValue("peer", out var peer) => _memberNames.GetValueOrDefault(
                peer,
                $"node {peer} ({labels.GetValueOrDefault("host")})"
            ),
            _ when labels.TryGetValue("service", out var service) => $"{service} {labels.GetValueOrDefault("idc")}",
            _ when labels.TryGetValue("member", out var member) && labels.ContainsKey("endpoint") => member,
            _ when labels.TryGetValue("endpoint", out var endpoint) => endpoint == "config" ? "switches" : endpoint,
            // Omit the node type "blobnode", which is the default for disks.
            _ => string.Join(' ', labels.Values.Where(value => value != "blobnode")),
        };

    private Alert CreateAlert(ActiveAlert alert, Instant at, DateTimeOffset wall)
    {
        var subject = GetSubjectLabels(alert);
        var since = alert.GetSince(at.MonotonicSeconds, wall);
        var texts = alert.GetTexts(at, evaluator.Site);
        return new(
            alert.Rule.ShortName,
            evaluator.Rules.GetSeverity(alert.Labels["severity"]),
            GetSubject(subject),
            texts.Sentence
        )
        {
            Summary = texts.Summary,
            IncidentTitle = texts.IncidentTitle,
            SeverityLabel = alert.Labels["severity"],
            Command = texts.Command,
            Member = alert.Labels["member"],
            Kind = alert.Rule.Kind,
            Key = string.Join(' ', subject.Select(label => $"{label.Key}={label.Value}")),
            Labels = alert.SortedLabels,
            SentLabels = GetSentLabels(alert),
            Since = since,
            FiresAt = alert.State == AlertState.Pending ? since + alert.Rule.For : null,
            FiredAt = alert.FiredAt is { } fired ? wall - TimeSpan.FromSeconds(at.MonotonicSeconds - fired) : null,
            MayBeOlder =
                alert.ActiveAt >= evaluator.FirstEvaluatedAt
                && alert.ActiveAt < evaluator.FirstEvaluatedAt + StartupWindowSeconds,
        };
    }
}
