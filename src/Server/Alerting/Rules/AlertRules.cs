using Clustermgr.Analysis;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics;
using ClustermgrExporter.Metrics.Exposition;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEngine.Templates;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>The rules of this exporter, read from a rules file.</summary>
internal sealed record AlertRules : RuleSet
{
    public AlertRules(IEnumerable<Rule> rules)
        : base(rules)
    {
        ClusterFamilies = Catalogue.Cluster.RemoveAll(family => !UsesMetric(family.Family.Name));
    }

    /// <summary>The metric families of a cluster that these rules read.</summary>
    public ImmutableArray<FamilyRenderer<ClusterAnalysis>> ClusterFamilies { get; }

    /// <summary>The rules whose alerts are sent as ClustermgrTicket.</summary>
    public TicketDelivery Tickets { get; init; } = TicketDelivery.None;

    public ImmutableArray<string> PageSeverities { get; init; } = ExporterConfig.DefaultPageSeverities;

    /// <summary>The number of rules in the rules file that the exporter cannot evaluate.</summary>
    public int Skipped { get; init; }

    /// <summary>Why built-in alerts of the rules file had to be skipped; empty if none were skipped.</summary>
    public string Failure { get; init; } = "";

    /// <summary>The version of the rules file: the constant in its RulesOutdated alert. Null without that
    /// alert.</summary>
    public double? Version =>
        All.FirstOrDefault(rule => rule.ShortName == "RulesOutdated")
            ?.Expression.All()
            .OfType<NumberExpression>()
            .FirstOrDefault()
            ?.Value;

    /// <inheritdoc cref="AlertList.PagesWithoutFor"/>
    public ImmutableArray<Alert> PagesWithoutFor { get; init; } = [];

    public AlertRules Where(Func<Rule, bool> predicate) =>
        new(All.Where(predicate))
        {
            PageSeverities = PageSeverities,
            Failure = Failure,
            Tickets = Tickets,
            PagesWithoutFor = PagesWithoutFor,
        };

    public Severity GetSeverity(string severity) => PageSeverities.Contains(severity) ? Severity.Page : Severity.Ticket;

    /// <exception cref="FormatException">The text is not a rules file, or uses an unsupported feature.</exception>
    public static AlertRules Parse(string text, string name)
    {
        var groups = TrustedYaml.Parse(text, name).Get("groups").Items;
        return new(groups.SelectMany(group => group.Get("rules").Items.Select(rule => ReadNamed(rule, group))));

        Rule ReadNamed(YamlNode rule, YamlNode group)
        {
            try
            {
                return Read(rule, group);
            }
            catch (FormatException e)
            {
                var ruleName = (rule.Find("alert") ?? rule.Find("record"))?.Text;
                throw new FormatException($"{name}:{rule.Line}: {ruleName}: {e.Message}", e);
            }
        }
    }

    /// <summary>Reads one rule. An invalid annotation template only spoils that text, but an invalid label template is
    /// an error, because the alert would be misrouted.</summary>
    /// <param name="group">The rule's group, whose labels are defaults for the rule.</param>
    /// <exception cref="FormatException">The rule is invalid, or uses an unsupported feature.</exception>
    public static Rule Read(YamlNode rule, YamlNode group)
    {
        foreach (var (_, template) in Pairs(rule, "labels").Where(label => Rule.IsTemplate(label.Value)))
        {
            _ = AlertTemplate.Parse(template);
        }
        var isAlert = rule.Find("alert") is not null;
        return new(
            rule.Get(isAlert ? "alert" : "record").Text,
            isAlert,
            PromQlParser.Parse(rule.Get("expr").Text),
            rule.Find("for")?.ToDuration() ?? TimeSpan.Zero,
            rule.Find("keep_firing_for")?.ToDuration() ?? TimeSpan.Zero,
            [.. Pairs(rule, "labels").Concat(Pairs(group, "labels")).DistinctBy(label => label.Key)],
            [
                .. Pairs(rule, "annotations")
                    .Select(pair => KeyValuePair.Create(pair.Key, AlertTemplate.ParseOrReport(pair.Value))),
            ]
        );
    }

    private static IEnumerable<KeyValuePair<string, string>> Pairs(YamlNode rule, string key) =>
        (rule.Find(key)?.Entries ?? []).Select(entry => KeyValuePair.Create(entry.Key.Text, entry.Value.Text));
}
