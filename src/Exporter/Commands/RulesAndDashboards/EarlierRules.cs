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

    /// <summary>Returns an error if the site has renamed the severity of its pages, and the next rules undo that: no
    /// page would match its route any more.</summary>
    public string? FindLostSeverity(RuleProfile profile)
    {
        var severities =
            from page in _nextAlerts
            where page.Severity == profile.PageSeverity
            join earlier in _alerts on page.Name equals earlier.Name
            group page by earlier.Severity;
        var usual = severities.MaxBy(pages => pages.Count())?.Key ?? profile.PageSeverity;
        return usual == profile.PageSeverity || RuleTexts.FindProfile(file.Text) != profile
            ? null
            : $"the pages in {file.Path} have severity=\"{usual}\", and the new ones would miss that route. "
                + $"Add --severity=page={usual} to keep it, or --severity=page={profile.PageSeverity} to change it";
    }
}
