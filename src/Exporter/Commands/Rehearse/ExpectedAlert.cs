using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Alerting.Sending;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An alert that a rehearsal is predicted to fire. Times count from the start of the rehearsal.</summary>
/// <param name="NotifiedAt">When the receiver is notified, assuming the example Alertmanager configuration.</param>
/// <param name="InhibitedBy">The alert that suppresses the notification, if any.</param>
internal sealed record ExpectedAlert(Rule Rule, TimeSpan FiresAt, TimeSpan NotifiedAt, string? InhibitedBy)
{
    public TimeSpan Wait => NotifiedAt - FiresAt;

    public static ImmutableArray<ExpectedAlert> FromFirings(
        IEnumerable<(Rule Rule, AlertMessage Message, TimeSpan At)> fired,
        AlertmanagerRouting routes,
        Func<Rule, bool> isPage
    )
    {
        var first = fired
            .GroupBy(alert => alert.Rule.Name)
            .Select(group => group.MinBy(alert => alert.At))
            .OrderBy(alert => alert.At)
            .ToList();
        return
        [
            .. first.Select(alert =>
            {
                var notifiedAt = alert.At + routes.GetRoute(GetLabels(alert.Rule, alert.Message)).Wait;
                var inhibitor = first.Find(other =>
                    other.At <= notifiedAt
                    && routes.Inhibits(GetLabels(other.Rule, other.Message), GetLabels(alert.Rule, alert.Message))
                );
                return new ExpectedAlert(alert.Rule, alert.At, notifiedAt, inhibitor.Rule?.ShortName);
            }),
        ];

        AlertLabels GetLabels(Rule rule, AlertMessage message) =>
            name =>
                name == "severity" && isPage(rule)
                    ? "page"
                    : message.Labels.FirstOrDefault(label => label.Key == name).Value ?? "";
    }
}
