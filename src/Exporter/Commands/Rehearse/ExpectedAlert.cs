namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>An alert that a rehearsal is predicted to fire. Times count from the start of the rehearsal.</summary>
/// <param name="NotifiedAt">When the receiver is notified, assuming the example Alertmanager configuration.</param>
/// <param name="InhibitedBy">The alert that suppresses the notification, if any.</param>
internal sealed record ExpectedAlert(Rule Rule, TimeSpan FiresAt, TimeSpan NotifiedAt, string? InhibitedBy)
{
    public static ImmutableArray<ExpectedAlert> FromFirings(
        IEnumerable<(Rule Rule, TimeSpan At)> fired,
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
                var notifiedAt = alert.At + routes.GetRoute(alert.Rule.Name, isPage(alert.Rule)).Wait;
                var inhibitor = first.Find(other =>
                    other.At <= notifiedAt
                    && routes.Inhibitions.Any(rule => rule.Applies(other.Rule.Name, alert.Rule.Name))
                );
                return new ExpectedAlert(alert.Rule, alert.At, notifiedAt, inhibitor.Rule?.ShortName);
            }),
        ];
    }
}
