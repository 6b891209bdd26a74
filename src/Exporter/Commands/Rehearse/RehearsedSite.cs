namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Whose alerts are rehearsed: its rules, its labels and its links.</summary>
/// <param name="Exporter">URL of its exporter; null for one on this machine.</param>
internal sealed record RehearsedSite(AlertRules Rules, AlertingConfig Alerting, Uri? Exporter)
{
    /// <param name="file">The configuration of its exporter; null for a site that changed nothing.</param>
    /// <param name="rules">Rules that apply instead of those of the configuration; null for none.</param>
    /// <returns>Null after adding errors.</returns>
    public static RehearsedSite? Load(FlagValue? file, FlagValue? rules, FlagValues values)
    {
        var loaded = file is null
            ? new ConfigResult(new ExporterConfig { Clusters = [] }, [], [])
            : ConfigLoader.Load(file.Text, values.Environment);
        loaded = SiteRules.Check(rules is null ? loaded : RulesReader.Override(loaded, rules));
        if (!loaded.Errors.IsEmpty || loaded.Config is not { } config)
        {
            values.Errors.AddRange(loaded.Errors);
            return null;
        }
        return new(
            DirectRules.Load(config, out _),
            loaded.Alerting ?? new AlertingConfig { Alertmanagers = [] },
            config.Links.Exporter
        );
    }

    public bool IsPage(Rule rule) => Rules.GetSeverity(rule.Severity) == Severity.Page;

    /// <summary>An Alertmanager that the site uses is asked as the site asks it.</summary>
    public AlertmanagerConfig FindAlertmanager(AlertmanagerConfig named) =>
        named.Login is null && Alerting.Alertmanagers.FirstOrDefault(known => known.Name == named.Name) is { } own
            ? own with
            {
                Timeout = named.Timeout,
            }
            : named;
}
