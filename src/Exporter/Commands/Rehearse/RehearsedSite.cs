using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>The user's alerting setup that a rehearsal imitates: rules, labels and links.</summary>
/// <param name="Exporter">The URL of the user's exporter; null if it runs on this machine.</param>
internal sealed record RehearsedSite(AlertRules Rules, AlertingConfig Alerting, Uri? Exporter)
{
    /// <summary>Loads the setup. Adds errors and returns null if a file is invalid.</summary>
    /// <param name="file">The exporter's configuration file; null to use the defaults.</param>
    /// <param name="rules">A rules file that overrides the configured one, if given.</param>
    public static RehearsedSite? Load(FlagValue? file, FlagValue? rules, FlagValues values)
    {
        var loaded = file is null
            ? new ConfigResult(new ExporterConfig { Clusters = [] }, [], [])
            : ConfigLoader.Load(file.Text, values.Environment);
        loaded = CustomRules.Check(rules is null ? loaded : RulesReader.Override(loaded, rules));
        if (!loaded.Errors.IsEmpty || loaded.Config is not { } config)
        {
            values.Errors.AddRange(loaded.Errors);
            return null;
        }
        return new(
            BuiltInRules.Load(config),
            loaded.Alerting ?? new AlertingConfig { Alertmanagers = [] },
            config.Links.Exporter
        );
    }

    public bool IsPage(Rule rule) => Rules.GetSeverity(rule.Severity) == Severity.Page;

    /// <summary>Uses the configured settings (login, TLS) if the Alertmanager from the command line is also in the
    /// configuration and no login flags were given.</summary>
    public AlertmanagerConfig FindAlertmanager(AlertmanagerConfig named) =>
        named.Login is null && Alerting.Alertmanagers.FirstOrDefault(known => known.Name == named.Name) is { } own
            ? own with
            {
                Timeout = named.Timeout,
            }
            : named;
}
