using Clustermgr.Analysis.Conditions;
using Clustermgr.Client;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>What the name of a rule means in this exporter.</summary>
internal static class RuleNames
{
    extension(Rule rule)
    {
        public string ShortName =>
            rule.Name.StartsWith(BuiltInRules.Prefix, StringComparison.Ordinal)
                ? rule.Name[BuiltInRules.Prefix.Length..]
                : rule.Name;

        public AlertTraits Traits => AlertTraits.Of(rule.Name == rule.ShortName ? "" : rule.ShortName);

        public ConditionKind? Kind => ConditionKind.Find(LabelNames.ToSnakeCase(rule.ShortName));
    }
}
