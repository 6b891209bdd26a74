using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>A rules file that a site uses now, compared with the rules that are about to succeed it.</summary>
internal sealed class EarlierRules(RulesFile file, string next)
{
    private readonly List<(string Name, string Severity)> _alerts = RuleTexts.ListAlerts(file.Text);
    private readonly List<(string Name, string Severity)> _nextAlerts = RuleTexts.ListAlerts(next);

    /// <summary>Whether the file may have changes of the site that the next rules lack.</summary>
    public bool IsChanged =>
        file.Text != next
        && file.Text != RuleTexts.SignFlags(next)
        && file.Text.Length > 0
        && !RuleTexts.IsGenerated(file.Text);

    public string DescribeChanges()
    {
        var lost = _alerts.Except(_nextAlerts).Select(alert => $"{alert.Name} ({alert.Severity})").ToList();
        return $"{file.Path} may have changes of your site. The new rules have only the changes in the block rules "
            + "and in the flags of this command"
            + (lost.Count > 0 ? $". They lack {Check.List(lost)}" : "");
    }

    /// <summary>Returns an error if most pages of the file have another severity than the next rules give them: no page
    /// would match its route any more.</summary>
    public string? FindLostSeverity()
    {
        const string Next = BuiltInRules.PageSeverity;
        var pages = _nextAlerts.Where(alert => alert.Severity == Next).Select(page => page.Name);
        var severities = _alerts.Where(alert => pages.Contains(alert.Name)).CountBy(page => page.Severity);
        return severities.DefaultIfEmpty(new(Next, 0)).MaxBy(severity => severity.Value).Key is var usual and not Next
            ? $"the pages in {file.Path} have severity=\"{usual}\", and the new ones would miss that route. "
                + $"Add --severity=page={usual} to keep it, or --severity=page={Next} to change it"
            : null;
    }
}
