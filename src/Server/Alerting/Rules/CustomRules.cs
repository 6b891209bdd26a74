using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Exposition;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>Parses and validates a user's rules file: the built-in rules, possibly edited, plus custom rules.</summary>
internal static partial class CustomRules
{
    /// <summary>The prefix of a comment in the rules file that lists the selector labels. Those labels exist only in
    /// Prometheus, so the exporter ignores matchers on them.</summary>
    public const string SelectorComment = "# The series are selected by these labels: ";

    /// <summary>The rules copy the first of these labels to the second.</summary>
    public static readonly ImmutableArray<string> ClusterLabels = ["cluster", "cubefs_cluster"];

    private static readonly ImmutableArray<string> TargetLabels = ["job", "instance"];

    /// <summary>Validates the configured rules file and adds its errors and warnings to the result.</summary>
    public static ConfigResult Check(ConfigResult loaded)
    {
        if (loaded.Config is not { } config || (config.Rules is null && config.RuleSettings == RuleSettings.Default))
        {
            return loaded;
        }
        var ofBlock = new ConfigProblems(loaded.File ?? "");
        var ofFile = new ConfigProblems(config.Rules?.Path ?? loaded.File ?? "");
        var rules = Load(config, ofFile, ofBlock);
        WarnAboutSeverities(rules, config, ofFile);
        if (config.Rules is not null && !ofFile.HasErrors && !(rules.Version >= BuiltInRules.LoadShipped().Version))
        {
            ofFile.Warning(
                0,
                "is older than this exporter, or cut off: alerts are missing, or cannot fire; print it again with: "
                    + RulesFile.GetPrintCommand(loaded.File, config.Rules.Path)
            );
        }
        ConfigResult[] results = [loaded, ofBlock.ToResult(config), ofFile.ToResult(config)];
        return loaded with
        {
            Config = ofBlock.HasErrors || ofFile.HasErrors ? null : config,
            RulesFailure = rules.Failure,
            Errors = [.. results.SelectMany(result => result.Errors)],
            Warnings = [.. results.SelectMany(result => result.Warnings)],
            Reload = loaded.Reload is { } again ? () => Check(again()) : null,
        };
    }

    /// <summary>Applies the block rules. A rules file takes the place of Prometheus' side of it.</summary>
    public static AlertRules Load(ExporterConfig config, ConfigProblems ofFile, ConfigProblems ofBlock)
    {
        var editor = new RuleEditor(
            (change, text) => ofBlock.Error(change.Line, text),
            (change, text) => ofBlock.Warning(change.Line, text)
        );
        foreach (var change in config.RuleSettings.Changes)
        {
            if (config.Rules is not null && !editor.IsForExporter(change))
            {
                ofBlock.Error(change.Line, $"{change.Origin} has no effect beside a rules file; remove one of the two");
            }
            editor.Apply(change);
        }
        return Parse(config.Rules?.Text ?? $"{editor.Rules}", ofFile, editor.GetTickets());
    }

    /// <summary>Parses a rules file. Rules that the exporter cannot evaluate are skipped with a warning.</summary>
    private static AlertRules Parse(string text, ConfigProblems problems, AlertRules tickets)
    {
        var read = new List<(YamlNode Node, Rule Rule)>();
        var skipped = new SortedDictionary<int, (string Name, string Reason)>();
        var found = RuleTexts.FindRules(YamlTree.Parse(WithoutTargetLabels(text), problems, isRules: true)).ToList();
        foreach (var group in found.Select(entry => entry.Group).DistinctBy(group => group.Line))
        {
            foreach (var key in IgnoredGroupKeys.Where(key => group.Find(key) is { Text: not ("0" or "0s") }))
            {
                problems.Warning(
                    group.Find(key)!.Line,
                    $"{key} is ignored here, so this exporter's alerts can differ from those of Prometheus"
                );
            }
        }
        foreach (var (node, group) in found)
        {
            try
            {
                read.Add((node, AlertRules.Read(node, group)));
            }
            catch (FormatException e)
            {
                var name = (node.Find("alert") ?? node.Find("record"))?.Text ?? "a rule";
                skipped[node.Line] = (name, e.Message);
            }
        }
        var delivery = read.Find(entry => entry.Rule.Name == Ticket.AlertName).Rule;
        if (delivery?.For + delivery?.KeepFiringFor > TimeSpan.Zero)
        {
            problems.Warning(0, "only Prometheus obeys the durations of ClustermgrTicket; move them to rules.set");
        }
        read.RemoveAll(entry => TicketRules.NotEvaluated.Contains(entry.Rule.Name));
        var shipped = FindShipped(read.ConvertAll(entry => entry.Rule), skipped.Values.Select(entry => entry.Name));
        var empty = SkipUnknown(read, skipped, shipped);
        foreach (var (line, (name, reason)) in skipped)
        {
            problems.Warning(line, $"{name} is not evaluated: {reason}");
        }

        foreach (var (node, rule) in read)
        {
            foreach (var (name, template) in rule.Annotations.Where(text => text.Value.Error is not null))
            {
                problems.Warning(node.Line, $"the {name} of {rule.Name} is not rendered: {template.Error}");
            }
        }
        if (empty.Count > 0)
        {
            problems.Warning(
                0,
                $"this exporter has no series {string.Join(", ", empty)}, and treats it as empty; if the rules "
                    + $"are of another version, install those that it prints: {RulesFile.PrintCommand}"
            );
        }

        var rules = TicketRules.Combine(read.ConvertAll(entry => entry.Rule), delivery, tickets) with
        {
            Skipped = skipped.Count,
            Failure = skipped
                .Values.Where(entry => shipped.Contains(entry.Name))
                .Select(entry => $"{entry.Name} cannot be evaluated: {entry.Reason}")
                .FirstOrDefault(""),
        };

        if (
            !problems.HasErrors
            && !rules.All.Any(rule => rule.IsAlert && rule.Name != rule.ShortName)
            && (rules.All.Any() || !YamlTree.ReportUnicodeSpace(text, problems))
        )
        {
            problems.Error(
                0,
                $"holds none of this program's alerts; print them with {RulesFile.PrintCommand}, and add yours"
            );
        }
        return rules;
    }

    /// <summary>Removes matchers on labels that only Prometheus adds, which the exporter's series lack.</summary>
    private static string WithoutTargetLabels(string text)
    {
        var comment = text.Split('\n')
            .FirstOrDefault(line => line.TrimStart().StartsWith(SelectorComment, StringComparison.Ordinal));
        string[] labels =
        [
            .. TargetLabels,
            .. comment?.Split(": ")[1].Split(',', StringSplitOptions.TrimEntries) ?? [],
        ];
        return Matcher().Replace(text, matcher => labels.Contains(matcher.Groups["label"].Value) ? "" : matcher.Value);
    }

    [GeneratedRegex(
        """(?<=[{,]\s*)(?<label>[a-zA-Z_]\w*)\s*(?:=~|!~|!=|=)\s*(?<quote>\\?["'])(?:\\.|[^"'\\])*?\k<quote>\s*,?"""
    )]
    private static partial Regex Matcher();

    /// <summary>Returns the names of the file's built-in alerts, and of all rules and metrics they depend on.</summary>
    /// <param name="invalid">The names of the rules that could not be parsed.</param>
    private static HashSet<string> FindShipped(List<Rule> read, IEnumerable<string> invalid)
    {
        var rules = new AlertRules(read);
        var chains = read.Where(rule => BuiltInRules.IsShippedAlert(rule.Name))
            .SelectMany(rule => rules.GetChain(rule));
        return
        [
            .. chains.SelectMany(rule => rule.Metrics.Add(rule.Name)),
            .. invalid.Where(BuiltInRules.IsShippedAlert),
        ];
    }

    /// <summary>Skips the rules that would give other results than in Prometheus, and the rules that depend on them.
    /// Built-in alerts are kept even if a metric is missing, because most of their checks still work.</summary>
    /// <returns>The missing metrics that built-in alerts read.</returns>
    private static SortedSet<string> SkipUnknown(
        List<(YamlNode Node, Rule Rule)> read,
        SortedDictionary<int, (string Name, string Reason)> skipped,
        HashSet<string> shipped
    )
    {
        var series = Catalogue
            .Cluster.Select(entry => entry.Family.Name)
            .Concat(ExporterSeries.All.Select(family => family.Name))
            .Append(RuleEvaluator.Alerts)
            .ToHashSet(StringComparer.Ordinal);
        var empty = new SortedSet<string>(StringComparer.Ordinal);
        int before;
        do
        {
            before = skipped.Count;
            var skippedNames = skipped.Values.Select(entry => entry.Name).ToHashSet();
            var known = read.Where(entry => !entry.Rule.IsAlert)
                .Select(entry => entry.Rule.Name)
                .Concat(series)
                .Concat(TicketRules.NotEvaluated)
                .Except(skippedNames)
                .ToHashSet();
            var all = read.ConvertAll(entry => entry.Rule);
            foreach (var (node, rule) in read.Where(entry => !entry.Rule.NeedsPrometheus))
            {
                var missing = rule.Metrics.RemoveAll(known.Contains);
                var isShipped =
                    shipped.Contains(rule.Name)
                    || BuiltInRules.LoadShipped().All.Any(builtIn => builtIn.Name == rule.Name);
                empty.UnionWith(isShipped ? missing.Except(skippedNames) : []);
                var problem =
                    isShipped || missing.IsEmpty ? FindProblem(rule, all, missing)
                    : missing.FirstOrDefault(skippedNames.Contains) is { } other
                        ? $"{other}, which it reads, is not evaluated"
                    : $"the exporter has no series {missing[0]}";
                if (problem is not null)
                {
                    skipped[node.Line] = (rule.Name, problem);
                }
            }

            read.RemoveAll(entry => skipped.ContainsKey(entry.Node.Line));
        } while (skipped.Count > before);
        return empty;
    }

    private static void WarnAboutSeverities(AlertRules rules, ExporterConfig config, ConfigProblems problems)
    {
        var other = rules
            .All.Where(rule => rule.IsAlert && !Rule.IsTemplate(rule.Severity))
            .Select(rule => rule.Severity)
            .Distinct()
            .Where(severity => !NonPagingSeverities.Contains(severity) && !config.PageSeverities.Contains(severity))
            .ToList();
        if (other.Count > 0)
        {
            problems.Warning(
                0,
                $"alerts with the severity {string.Join(", ", other)} count as tickets; "
                    + "if it should page, add it to page_severities"
            );
        }
    }

    private static readonly string[] IgnoredGroupKeys = ["query_offset", "limit"];

    private static readonly HashSet<string> NonPagingSeverities = new(StringComparer.OrdinalIgnoreCase)
    {
        "",
        "ticket",
        "warning",
        "info",
        "none",
    };

    /// <summary>Returns why the rule cannot be evaluated per cluster or on the exporter's series; null if it
    /// can.</summary>
    private static string? FindProblem(Rule rule, List<Rule> all, ImmutableArray<string> missing) =>
        BuiltInRules.MixesSeries(rule, all, missing) ? "it combines exporter metrics with cluster metrics"
        : !rule.Expression.Keeps(ClusterLabels) && !BuiltInRules.IsExporterRule(rule, all)
            ? "its result has no label cluster, or depends on several clusters, but clusters are evaluated separately"
        : null;
}
