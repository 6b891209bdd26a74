using System.Text.Json.Nodes;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Compares our alerting rules in a rule engine with those of the exporter's configuration.</summary>
/// <param name="configFile">Null if flags configure the exporter.</param>
internal sealed class LoadedRules(List<JsonNode> loaded, ExporterConfig config, string? configFile)
{
    private const string Link = "rules";

    private string Fix => $"load only the file that this command writes: {RulesFile.GetPrintCommand(configFile)}";

    /// <summary>Returns the rules that page. A site may have renamed the severity that most pages have.</summary>
    public static List<JsonNode> FindPages(List<JsonNode> rules, ExporterConfig config)
    {
        var shipped = RuleTexts.ListAlerts(BuiltInRules.Read());
        var usual = rules
            .Where(rule => shipped.Contains(($"{rule["name"]}", BuiltInRules.PageSeverity)))
            .GroupBy(GetSeverity)
            .MaxBy(same => same.Count());
        return
        [
            .. rules
                .Where(rule => config.PageSeverities.Contains(GetSeverity(rule)))
                .Union(usual ?? Enumerable.Empty<JsonNode>()),
        ];
    }

    /// <param name="version">The version of the rules that the running exporter ships.</param>
    public Check Judge(double? version)
    {
        Check?[] findings = [FindFault(), CompareVersion(version), CompareAlerts() ?? FindDoubleDelay()];
        return findings.OfType<Check>().MaxBy(check => check.Result) ?? Check.Ok(Link, $"version {version}");
    }

    private static string GetSeverity(JsonNode rule) => $"{rule["labels"]?["severity"]}";

    private Check? FindFault()
    {
        if (loaded.Count == 0)
        {
            return Check.Fail(
                Link,
                "none is loaded, so nothing can page",
                $"{Fix}; with the operator, check ruleSelector"
            );
        }
        if (loaded.Count(rule => $"{rule["name"]}" == "ClustermgrExporterAbsent") is > 1 and var sets)
        {
            return Check.Fail(Link, $"{sets} sets are loaded", Fix);
        }
        return loaded.Find(rule => $"{rule["health"]}" == "err") is { } broken
            ? Check.Fail(Link, $"{broken["name"]} fails: {broken["lastError"]}", Fix)
            : null;
    }

    private Check? CompareVersion(double? version)
    {
        if (loaded.Find(rule => $"{rule["name"]}" == "ClustermgrRulesOutdated") is not { } outdated)
        {
            return Check.Warn(Link, "their version is unknown: RulesOutdated was dropped, or the file is cut off", Fix);
        }
        var found = $"{outdated["query"]}".Trim().Split(' ')[^1];
        return found == $"{version}"
            ? null
            : Check.Fail(Link, $"version {found} is loaded, and the exporter has version {version}", Fix);
    }

    /// <summary>The exporter applies the durations of the alert Ticket. Rules that were printed with --set do so
    /// too.</summary>
    private Check? FindDoubleDelay()
    {
        var ticket = loaded.Find(rule => $"{rule["name"]}" == Ticket.AlertName);
        var twice = config
            .RuleSettings.Changes.Where(RuleEditor.DelaysAllTickets)
            .FirstOrDefault(change =>
                $"{ticket?[change.Key == "for" ? "duration" : "keepFiringFor"]}" is not ("" or "0")
            );
        return twice is null
            ? null
            : Check.Warn(Link, $"Ticket.{twice.Key} counts twice: in the exporter, and in the loaded rules", Fix);
    }

    private Check? CompareAlerts()
    {
        var actual = loaded.ConvertAll(rule => (Name: $"{rule["name"]}", Severity: GetSeverity(rule)));
        var expected = RuleTexts
            .ListAlerts(RuleTexts.GetConfigured(config))
            .FindAll(alert => alert.Name.StartsWith(BuiltInRules.Prefix, StringComparison.Ordinal));
        var missing = expected.Except(actual).OrderByDescending(IsPage).ToList();
        // A site may add alerts of its own, so only the built-in ones can be too many.
        var dropped = RuleTexts
            .ListAlerts(BuiltInRules.Read())
            .Select(alert => alert.Name)
            .Except(expected.Select(alert => alert.Name))
            .Intersect(actual.Select(alert => alert.Name));
        List<string> differences =
        [
            .. missing.Select(Describe),
            .. dropped.Select(name => $"{name} is loaded, but not configured"),
        ];
        if (differences.Count == 0)
        {
            return null;
        }
        // Whether a page with another severity still reaches the pager is for the routes to show.
        var losesPage = missing.Exists(alert => IsPage(alert) && !actual.Exists(other => other.Name == alert.Name));
        return new(
            Link,
            losesPage ? Check.Grade.Failed : Check.Grade.Warning,
            Check.List(differences),
            $"if that is intended, make the same change in the exporter's rules or rules_file. Otherwise {Fix}"
        );

        bool IsPage((string Name, string Severity) alert) => config.PageSeverities.Contains(alert.Severity);

        string Describe((string Name, string Severity) alert) =>
            actual.Find(other => other.Name == alert.Name).Severity is { } severity
                ? $"{alert.Name} has the severity {severity} instead of {alert.Severity}"
                : $"{alert.Name} is missing";
    }
}
