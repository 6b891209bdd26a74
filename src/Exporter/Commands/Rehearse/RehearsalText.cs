using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Terminal;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>Formats the plan of a rehearsal, and its result.</summary>
internal static class RehearsalText
{
    /// <param name="played">The scenario, cut to the duration of the rehearsal.</param>
    /// <param name="later">The alerts that would fire only in a longer rehearsal.</param>
    public static string Plan(
        RehearsalPlan plan,
        Scenario played,
        TimeSpan duration,
        ImmutableArray<ExpectedAlert> expected,
        ImmutableArray<ExpectedAlert> later
    )
    {
        var alertmanager = plan.Alertmanager?.Url;
        var text = new PlainLines()
            .Add($"rehearsal of {played.Name}: {played.Description}")
            .AddTable([
                ["cluster", $"{plan.Cluster}, simulated on this machine: no real cluster is contacted"],
                [
                    "alerts",
                    alertmanager is null
                        ? "fired by the Prometheus that scrapes this; it adds the time to its next scrape and "
                            + "evaluation"
                        : $"sent to {alertmanager} with the label rehearsal=\"true\"",
                ],
            ])
            .Add(played.Describe().Select(step => $"  {step}"))
            .Add(
                $"  at {Rehearsal.Clock(duration)} it is "
                    + $"over{(alertmanager is null ? ": all is restored" : ": every alert is resolved")}",
                ""
            );
        if (expected.IsEmpty)
        {
            text.Add("  nothing fires: the incident is shorter than the waiting time of every rule");
        }
        else
        {
            text.AddTable([
                ["ALERT", "SEVERITY", "FIRES ABOUT", "REACHES ITS RECEIVER"],
                .. expected.Select(alert => Row(alert, duration)),
            ]);
        }
        return text.Add(
                later.Select(alert =>
                    $"  {alert.Rule.ShortName} ({alert.Rule.Severity}) would fire at {Rehearsal.Clock(alert.FiresAt)}: "
                    + "a longer --duration shows it"
                )
            )
            .Add(
                "",
                "  The receiver's times assume the routes of docs/alerting.md; yours may differ. Ctrl-C exits.",
                ""
            )
            .ToString();
    }

    public static string Summary(Rehearsal rehearsal, ImmutableArray<ExpectedAlert> expected, bool sent)
    {
        var confirmed = expected
            .Where(alert => rehearsal.Alerts.Any(fired => fired.Rule.Name == alert.Rule.Name))
            .ToList();
        var text = new PlainLines()
            .Add("", $"over after {Rehearsal.Clock(rehearsal.Age)}; what should have reached its receiver:")
            .Add(confirmed.Count == 0 ? ["  nothing"] : [])
            .AddTable([.. confirmed.Select(alert => Row(alert, rehearsal, sent))]);
        var unexpected = rehearsal
            .Alerts.Select(fired => fired.Rule.ShortName)
            .Distinct()
            .Except(confirmed.Select(alert => alert.Rule.ShortName))
            .ToList();
        if (unexpected.Count > 0)
        {
            text.Add($"  and, unexpectedly: {string.Join(", ", unexpected)}");
        }
        var missing = expected
            .Except(confirmed)
            .Where(alert => alert.FiresAt <= rehearsal.Age)
            .Select(alert => alert.Rule.ShortName)
            .ToList();
        if (missing.Count > 0)
        {
            text.Add($"  and not {string.Join(", ", missing)}, although it was expected to fire by then");
        }
        if (sent && !rehearsal.Delivered)
        {
            text.Add(
                "  Alertmanager did not accept everything, see above. Accepted alerts expire within four " + "minutes."
            );
        }
        else if (sent && rehearsal.Alerts.Count > 0)
        {
            text.Add(
                "  All alerts are resolved. Receivers with send_resolved are notified after the next group_interval."
            );
        }
        return text.ToString();
    }

    private static ImmutableArray<string> Row(ExpectedAlert alert, TimeSpan end) =>
        [alert.Rule.ShortName, alert.Rule.Severity, Rehearsal.Clock(alert.FiresAt), FormatNotified(alert.FiresAt, end)];

    private static ImmutableArray<string> Row(ExpectedAlert alert, Rehearsal rehearsal, bool sent)
    {
        var actual = rehearsal.Alerts.First(fired => fired.Rule.Name == alert.Rule.Name);
        var when =
            !sent ? $"fires from {Rehearsal.Clock(actual.Fired)}"
            : actual.Sent is { } at ? $"sent at {Rehearsal.Clock(at)}"
            : "not sent";
        return
        [
            alert.Rule.ShortName,
            alert.Rule.Severity,
            when,
            sent && actual.Sent is null ? "never" : FormatNotified(actual.Sent ?? actual.Fired, rehearsal.Age),
        ];
    }

    private static string FormatNotified(TimeSpan fired, TimeSpan end) =>
        fired + ExpectedAlert.GroupWait > end
            ? "never: it resolves within group_wait"
            : $"about {Rehearsal.Clock(fired + ExpectedAlert.GroupWait)}";
}
