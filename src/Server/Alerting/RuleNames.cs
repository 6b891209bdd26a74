using Clustermgr.Analysis.Conditions;
using Clustermgr.Client;
using ClustermgrExporter.Polling;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting;

/// <summary>What the name of a rule means in this exporter.</summary>
internal static class RuleNames
{
    extension(Rule rule)
    {
        public string ShortName =>
            rule.Name.StartsWith(DirectRules.Prefix, StringComparison.Ordinal)
                ? rule.Name[DirectRules.Prefix.Length..]
                : rule.Name;

        public AlertTraits Traits => AlertTraits.Of(rule.Name == rule.ShortName ? "" : rule.ShortName);

        public ConditionKind? Kind => ConditionKind.Find(LabelNames.ToSnakeCase(rule.ShortName));
    }
}
