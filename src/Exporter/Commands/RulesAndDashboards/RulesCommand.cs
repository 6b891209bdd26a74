using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting;
using ClustermgrExporter.Alerting.Editing;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

internal static class RulesCommand
{
    private const StringSplitOptions Parts = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(30);

    public static Command Create()
    {
        var flags = new ShippedFlags(
            ["prometheus", "operator"],
            "A rules file for Prometheus, or a PrometheusRule for its operator (default: prometheus). "
                + "Example: --format=operator"
        );
        var profile = Flag.Word(
            "--profile=NAME",
            "compact is for new sites; classic needs the example's inhibitions (default: classic). Example: "
                + "--profile=compact",
            ["classic", "compact"]
        );
        var watchdog = Flag.Switch(
            "--watchdog",
            "Add an alert that always fires to the compact rules, for a dead man's switch"
        );
        var runbooks = Flag.Text(
            "--runbook-url=URL",
            "Your runbooks (default: the exporter's). The alert is the fragment (#clustermgrnoleader), or replaces "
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
                + "--set=NoQuorumMargin.for=15m"
        );
        var drops = Flag.Texts(
            "--drop=ALERT[,ALERT]",
            "Leave alerts out; may be repeated. Example: --drop=TaskSwitchOff"
        );
        var output = Flag.Text(
            "--output=FILE",
            "Write this file instead of stdout, atomically. Example: --output=clustermgr.rules.yaml"
        );
        return new CliCommand(
            "rules",
            """
            Print the alerting rules, adapted to your site.

            Without flags they are the shipped file, unchanged. Set rules_file in the configuration, or --rules.file, to the
            file that Prometheus loads: then the exporter shows and sends the same alerts.

            Example: clustermgr-exporter rules --drop=TaskSwitchOff --severity=page=critical --output=clustermgr.rules.yaml

            """
                + "Thresholds: "
                + string.Join(
                    ", ",
                    RuleThresholds.All.Select(threshold => $"{threshold.Alert}.{threshold.Name} ({threshold.Bounds})")
                )
                + ".\n\nExit code: 0 printed or written, 1 the file cannot be written, 2 a flag is invalid.",
            [profile, watchdog, .. flags.All, runbooks, dashboards, sets, drops, output],
            (values, session) =>
            {
                var parse = values.Parse;
                var options = flags.Read(values);
                var (runbookUrl, dashboardUrl) = (Url(values, runbooks), Url(values, dashboards));
                var rules = RuleFile.Parse(DirectRules.ReadShippedText());
                if (values.IsGiven(profile) && values.Word(profile) == "compact")
                {
                    rules = RuleFile.Parse(
                        CompactRules.ReadText() + (parse.GetValue(watchdog) ? $"\n{rules.Get("Watchdog").Text}" : ""),
                        isCompact: true
                    );
                }
                // Rename severities before applying --set, so that a severity from --set is not renamed twice.
                rules.Change(block =>
                    block.WithSeverity(options.RenameShipped(block.Severity)).WithPageSeverity(options.Rename("page"))
                );
                foreach (var set in parse.GetValue(sets) ?? [])
                {
                    Set(rules, set, options, values);
                }
                foreach (var name in string.Join(',', parse.GetValue(drops) ?? []).Split(',', Parts))
                {
                    Drop(rules, name, values);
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
                return _ =>
                {
                    var exit = Print(text, parse.GetValue(output), session);
                    if (exit == ExitCodes.Done && options.Severities.TryGetValue("page", out var pages))
                    {
                        session.Error.WriteLine(
                            $"Paging alerts have severity=\"{pages}\": match it in the routes of your "
                                + "Alertmanager. Those of alertmanager.example.yaml match page and critical."
                        );
                    }
                    if (exit == ExitCodes.Done && !values.IsGiven(profile))
                    {
                        session.Error.WriteLine("These are the classic rules. For a new site, use --profile=compact.");
                    }
                    return Task.FromResult(exit);
                };
            }
        );
    }

    /// <param name="file">The output file; null to print to stdout.</param>
    private static int Print(string text, string? file, AdminSession session)
    {
        if (file is null)
        {
            session.Out.Write(text);
            return ExitCodes.Done;
        }
        try
        {
            AtomicFile.Write(file, Encoding.UTF8.GetBytes(text));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            session.WriteError(
                $"--output {file}: {(e is DirectoryNotFoundException ? "there is no such directory" : e.Message.TrimEnd('.'))}"
            );
            return ExitCodes.Failed;
        }
        session.WriteError($"written to {file}");
        return ExitCodes.Done;
    }

    private static void Drop(RuleFile rules, string name, FlagValues values)
    {
        if (FindAlert(rules, name, "--drop", values) is not { } alert)
        {
            return;
        }
        rules.Drop(alert);
        if (alert == "Watchdog")
        {
            values.Warnings.Add(
                $"--drop {alert}: without it nobody notices that Prometheus or Alertmanager is dead, unless something "
                    + "else watches them"
            );
        }
    }

    private static void Set(RuleFile rules, string set, ShippedOptions options, FlagValues values)
    {
        if (set.Split('=', 2) is not [var target, var value] || target.Split('.', 2) is not [var name, var key])
        {
            values.Errors.Add($"--set {Quoted.From(set)} is not an ALERT.KEY=VALUE; write NoQuorumMargin.for=15m");
            return;
        }
        if (FindAlert(rules, name, "--set", values) is not { } alert)
        {
            return;
        }
        var origin = $"--set {Quoted.From(set)}";
        switch (key)
        {
            case "for" or "keep_firing_for":
                if (DurationText.ParseUnbounded(value) is not { } duration || duration > MaxDuration)
                {
                    values.Errors.Add($"{origin}: it must be a duration from 0s to 30d; write {alert}.{key}=15m");
                    return;
                }
                if (key == "for" && rules.IsCompact && Enum.TryParse<PageKind>(alert, out _))
                {
                    values.Errors.Add(
                        $"{origin}: the exporter decides when this pages; set paging.delays in its configuration"
                    );
                    return;
                }

                if ((alert, key) == ("CommitWentBack", "for") && duration >= TimeSpan.FromHours(1))
                {
                    values.Warnings.Add(
                        $"{origin}: the alert compares with the last hour, and will never fire; choose less than 1h"
                    );
                }

                if (key == "for" && rules.Get(alert).For is { } shipped && duration < shipped)
                {
                    values.Warnings.Add(
                        $"{origin}: shipped with {DurationText.Format(shipped)}, so that nothing normal fires it; "
                            + "a change of the leader takes 36 s, a restart of a member minutes"
                    );
                }
                rules.Change(alert, block => block.WithDuration(key, DurationText.Format(duration)));
                return;
            case "severity" when ShippedFlags.IsSeverity(value):
                // --severity=OLD=NEW also applies to a severity that is given with --set.
                rules.Change(alert, block => block.WithSeverity(options.Rename(value)));
                return;
            case "severity":
                values.Errors.Add($"{origin}: that is not a severity; write {alert}.severity=ticket");
                return;
        }
        if ($"{alert}.{key}" == RuleThresholds.Retired)
        {
            values.Warnings.Add(
                $"--set {RuleThresholds.Retired} has no effect any more: the alert compares the usable chunks with those "
                    + "that repairs need"
            );
            return;
        }
        // Earlier releases took this threshold in hours; keep accepting that key.
        if (key == "hours" && double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var hours))
        {
            (key, value) = ("seconds", (hours * 3600).ToString(CultureInfo.InvariantCulture));
        }
        var thresholds = RuleThresholds.All.Where(threshold => threshold.Alert == alert).ToList();
        if (thresholds.Find(candidate => candidate.Name == key) is not { } threshold)
        {
            string[] known = ["for", "keep_firing_for", "severity", .. thresholds.Select(candidate => candidate.Name)];
            values.Errors.Add($"{origin}: {alert} has no {Quoted.From(key)}{WordSuggestion.Hint(key, known)}");
            return;
        }
        if (threshold.Parse(value, out var error) is not { } number)
        {
            values.Errors.Add($"{origin}: {error}");
            return;
        }
        if (rules.Get(alert).WithThreshold(threshold, number) is not { } changed)
        {
            values.Errors.Add($"{origin}: only the compact rules have this threshold; add --profile=compact");
            return;
        }
        rules.Change(alert, _ => changed);
    }

    private static string? FindAlert(RuleFile rules, string name, string flag, FlagValues values)
    {
        if (rules.Find(name) is { } alert)
        {
            return alert;
        }
        values.Errors.Add(
            $"{flag}: there is no alert {Quoted.From(name)}"
                + WordSuggestion.Hint(name, rules.Alerts, "clustermgr-exporter rules prints them all")
        );
        return null;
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
