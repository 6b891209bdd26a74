using Clustermgr.Configuration;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>The rules of one configuration, split into rules about clusters and rules about the exporter.</summary>
internal sealed class RuleSelection
{
    private readonly (RulesFile? File, RuleSettings Settings, string Severities) _source;

    public RuleSelection(ExporterConfig config)
    {
        _source = GetSource(config);
        All = BuiltInRules.Load(config);
        ExporterRules = BuiltInRules.SelectExporterRules(All);
        ClusterRules = BuiltInRules.SelectClusterRules(All);
    }

    public AlertRules All { get; }

    public AlertRules ExporterRules { get; }

    public AlertRules ClusterRules { get; }

    public int Skipped => All.Skipped;

    public bool HasWatchdog => All.All.Any(BuiltInRules.IsWatchdog);

    /// <summary>Returns the rules of a new configuration, or this instance if they are unchanged.</summary>
    /// <exception cref="InvalidDataException">The new rules file appears to be truncated.</exception>
    public RuleSelection Update(ExporterConfig config)
    {
        if (_source == GetSource(config))
        {
            return this;
        }
        var next = new RuleSelection(config);
        return config.Rules is not null && HasWatchdog && !next.HasWatchdog
            ? throw new InvalidDataException(
                $"{config.Rules?.Path} ends without ClustermgrWatchdog, the last rule, "
                    + "and may be truncated; restart the "
                    + "exporter to use it as it is"
            )
            : next;
    }

    private static (RulesFile?, RuleSettings, string) GetSource(ExporterConfig config) =>
        (config.Rules, config.RuleSettings, string.Join(',', config.PageSeverities));
}
