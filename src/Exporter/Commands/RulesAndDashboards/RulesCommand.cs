using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>The command rules, which prints the alert rules for Prometheus, adapted to a site.</summary>
internal static class RulesCommand
{
    private const StringSplitOptions Parts = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    public static Command Create()
    {
        var flags = new ShippedFlags(
            ["prometheus", "operator"],
            "A rules file for Prometheus, or a PrometheusRule for its operator (default: prometheus). "
                + "Example: --format=operator"
        );
        var file = Flag.Text("--config.file=FILE", "The exporter's configuration, which changes the rules.");

        var watchdog = Flag.Switch("--watchdog", "Add an alert that always fires, for a dead man's switch");
        var runbooks = Flag.Text(
            "--runbook-url=URL",
            "Your runbooks (default: the exporter's). The alert is the fragment (#clustermgrquorumdown), or replaces "
                + "{alert}. Example: --runbook-url=https://wiki.example.com/clustermgr"
        );
        var dashboards = Flag.Text(
            "--dashboard-url=URL",
            "Your Grafana with the shipped dashboards (default: the exporter's page). Example: "
                + "--dashboard-url=https://grafana.example.com"
        );
        var sets = Flag.Texts(
            "--set=ALERT.KEY=VALUE",
            "Change for, keep_firing_for, severity or a threshold of an alert; may be repeated. Example: "
                + "--set=ExporterAbsent.for=15m"
        );
        var drops = Flag.Texts("--drop=ALERT[,ALERT]", "Leave alerts out; may be repeated. Example: --drop=NameClash");
        var output = Flag.Text("--output=FILE", "Write this file instead of stdout, atomically.");
        return new CliCommand(
            "rules",
            """
            Print the alerting rules, adapted to your site.

            With --config.file, Prometheus gets the same alerts that the exporter shows and sends.

            Example: clustermgr-exporter rules --config.file=exporter.yaml --output=clustermgr.rules.yaml

            """
                + "Thresholds: "
                + string.Join(
                    ", ",
                    RuleThresholds.All.Select(threshold => $"{threshold.Alert}.{threshold.Name} ({threshold.Bounds})")
                )
                + ".\n\nExit code: 0 printed or written, 1 the file cannot be written, 2 a flag is invalid, "
                + "or pages would lose their severity.",
            [file, watchdog, .. flags.All, runbooks, dashboards, sets, drops, output],
            (values, session) =>
            {
                var parse = values.Parse;
                var options = flags.Read(values);
                var (runbookUrl, dashboardUrl) = (Url(values, runbooks), Url(values, dashboards));
                var config = ReadConfig(values, file);
                var target = parse.GetValue(output) is { } path ? new RulesOutput(path, values.Errors) : null;
                var replaced = target?.Replaced;

                var editor = new RuleEditor(
                    (_, text) => values.Errors.Add(text),
                    (_, text) => values.Warnings.Add(text)
                )
                {
                    AddsWatchdog = parse.GetValue(watchdog),
                };
                var rules = editor.Rules;
                // Rename severities before applying --set, so that a severity from --set is not renamed twice.
                rules.Change(block => block.WithSeverity(options.RenameShipped(block.Severity)));
                foreach (var change in (config?.RuleSettings.Changes ?? []).Concat(ReadChanges(values, sets, drops)))
                {
                    if (change.Line == 0 && editor.IsForExporter(change))
                    {
                        values.Errors.Add(
                            $"{change.Origin}: the exporter decides this ticket; change it under rules in its file"
                        );
                    }
                    editor.Apply(
                        change.Key == "severity" ? change with { Value = options.Rename(change.Value) } : change
                    );
                }
                if (runbookUrl is not null)
                {
                    rules.Change(block => block.WithRunbook(runbookUrl));
                }
                if (dashboardUrl is not null)
                {
                    rules.Change(block => block.WithDashboards(dashboardUrl));
                }
                var text = rules.ToString();
                if (options.Selector is { } selector)
                {
                    rules.Change(block => block.WithSelector(selector));
                    text = $"{CustomRules.SelectorComment}{string.Join(", ", selector.Labels)}\n{rules}";
                }
                text = options.Kubernetes?.Rule(text) ?? text;
                if (config is not null)
                {
                    var isConfigured =
                        values.Errors.Count == 0 && text == RuleTexts.GetConfigured(config with { Rules = null });
                    text = isConfigured ? RuleTexts.Sign(text) : text;
                }
                foreach (var earlier in new[] { config?.Rules, replaced }.OfType<RulesFile>().Distinct())
                {
                    var comparison = new EarlierRules(earlier, text);
                    if (!options.Severities.ContainsKey("page") && comparison.FindLostSeverity() is { } error)
                    {
                        values.Errors.Add(error);
                    }
                    else if (config is not null && comparison.IsChanged)
                    {
                        values.Warnings.Add(comparison.DescribeChanges());
                    }
                }
                return _ =>
                {
                    session.Out.Write(target is null ? text : "");
                    var exit = target?.Write(text, values.Given(file)?.Text, session) ?? ExitCodes.Done;
                    if (
                        exit == ExitCodes.Done
                        && config?.Rules is { } own
                        && own != replaced
                        && own.Text != text
                        && own.Text != RuleTexts.SignFlags(text)
                    )
                    {
                        session.WriteError(
                            $"The exporter reads its own rules_file. Run this again with --output={ShellText.Quote(own.Path)}"
                        );
                    }
                    if (exit == ExitCodes.Done && options.Severities.TryGetValue("page", out var pages))
                    {
                        session.Error.WriteLine(
                            $"Paging alerts have severity=\"{pages}\": match it in the routes of your "
                                + "Alertmanager. Those of alertmanager.example.yaml match page and critical."
                        );
                    }
                    return Task.FromResult(exit);
                };
            }
        );
    }

    /// <summary>Only the command line names the file: an environment variable may be meant for the server.</summary>
    private static ExporterConfig? ReadConfig(FlagValues values, Option<string> file)
    {
        var loaded = values.Given(file) is { } path ? ConfigLoader.Load(path.Text, values.Environment) : null;
        values.Errors.AddRange(loaded?.Errors ?? []);
        return loaded?.Config;
    }

    private static IEnumerable<RuleChange> ReadChanges(FlagValues values, Option<string[]> sets, Option<string[]> drops)
    {
        foreach (var set in values.Parse.GetValue(sets) ?? [])
        {
            if (set.Split('=', 2) is [var target, var value] && target.Split('.', 2) is [var alert, var key])
            {
                yield return new($"--set {Quoted.From(set)}", alert, key, value);
            }
            else
            {
                values.Errors.Add($"--set {Quoted.From(set)} is not an ALERT.KEY=VALUE; write ExporterAbsent.for=15m");
            }
        }
        foreach (var alert in string.Join(',', values.Parse.GetValue(drops) ?? []).Split(',', Parts))
        {
            yield return new("--drop", alert);
        }
    }

    private static string? Url(FlagValues values, Option<string> option)
    {
        if (values.Parse.GetValue(option) is not { } text)
        {
            return null;
        }
        // The URL is inserted into a quoted YAML string and a Go template, so reject characters that are special there.
        if (
            WebUrl.Parse(text.Replace("{alert}", "alert", StringComparison.Ordinal)) is not null
            && !text.Contains("{{", StringComparison.Ordinal)
            && text.All(letter => letter is > ' ' and < '\x7f' and not ('\'' or '"' or '\\'))
        )
        {
            return text;
        }
        values.Errors.Add(
            $"{option.Name} {Quoted.From(text)} is not an http or https URL; write one such as "
                + "https://grafana.example.com"
        );
        return null;
    }
}
