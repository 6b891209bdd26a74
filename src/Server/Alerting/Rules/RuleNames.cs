using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;
using ClustermgrExporter.RuleEngine;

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

        /// <summary>Whether only Prometheus can raise the alert, because it is about the scraped exporters.</summary>
        public bool NeedsPrometheus =>
            rule.Name
                is "ClustermgrExporterAbsent"
                    or "ClustermgrExporterOutdated"
                    or "ClustermgrShardMismatch"
                    or "ClustermgrLabelClash"
                    or "ClustermgrNameClash";

        public ConditionKind? Kind => ConditionKind.Find(LabelNames.ToSnakeCase(rule.ShortName));
    }
}
