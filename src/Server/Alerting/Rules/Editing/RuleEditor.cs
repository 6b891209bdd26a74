using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>Applies set and drop to the built-in rules, for the configuration and for the command rules.</summary>
internal sealed partial class RuleEditor(Action<RuleChange, string> fail, Action<RuleChange, string> warn)
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(30);

    /// <summary>The exporter decides the tickets by these rules.</summary>
    private readonly RuleFile _tickets = RuleFile.Parse(TicketRules.Read());

    private readonly HashSet<string> _dropped = [];

    /// <summary>The durations that the configuration sets for the alert Ticket, by their key.</summary>
    private readonly Dictionary<string, TimeSpan> _addedToTickets = [];

    /// <summary>Whether the rules get the alert that always fires.</summary>
    public bool AddsWatchdog { get; init; }

    /// <summary>The rules for Prometheus.</summary>
    public RuleFile Rules =>
        field ??= RuleFile.Parse(BuiltInRules.Read() + (AddsWatchdog ? $"\n{EmbeddedFile.Read("watchdog.yaml")}" : ""));

    public static bool IsSeverity(string text) => SeverityText().IsMatch(text);

    /// <summary>Whether the name is that of a ticket which Prometheus only delivers.</summary>
    private bool IsTicket(string name) => _tickets.Find(name) is not null;

    /// <summary>Whether the change leaves the rules of Prometheus as they are.</summary>
    public bool IsForExporter(RuleChange change) => IsTicket(change.Alert) || DelaysAllTickets(change);

    public AlertRules ParseTickets() =>
        new(
            from rule in TicketRules.Parse($"{_tickets}").All
            select rule with
            {
                For = rule.For + _addedToTickets.GetValueOrDefault("for"),
                KeepFiringFor = rule.KeepFiringFor + _addedToTickets.GetValueOrDefault("keep_firing_for"),
            }
        );

    public void Apply(RuleChange change)
    {
        if (_dropped.Contains(change.Alert))
        {
            return;
        }
        var file = IsTicket(change.Alert) ? _tickets : Rules;
        if (file.Find(change.Alert) is not { } alert)
        {
            var known = Rules.Alerts.Concat(_tickets.Alerts);
            var hint = WordSuggestion.Hint(change.Alert, known, "the runbooks list them all");
            fail(change, $"{change.Origin.Split(' ')[0]}: there is no alert {Quoted.From(change.Alert)}{hint}");
            return;
        }
        var error = change.Key switch
        {
            null => Drop(file, alert, change),
            "for" or "keep_firing_for" => SetDuration(file, alert, change),
            "severity" => SetSeverity(file, alert, change.Value),
            _ => SetThreshold(file, alert, change),
        };
        if (error is not null)
        {
            fail(change, $"{change.Origin}: {error}");
        }
    }

    /// <summary>The exporter applies such a key of its file, so that all views and senders obey it.</summary>
    public static bool DelaysAllTickets(RuleChange change) =>
        change is { Alert: "Ticket" or Ticket.AlertName, Key: "for" or "keep_firing_for", Line: > 0 };

    private string? Drop(RuleFile file, string alert, RuleChange change)
    {
        file.Drop(alert);
        _dropped.UnionWith([alert, BuiltInRules.Prefix + alert]);
        if (alert == "Watchdog")
        {
            warn(
                change,
                $"{change.Origin} {alert}: without it nobody notices that Prometheus or Alertmanager is dead, "
                    + "unless something else watches them"
            );
        }
        return null;
    }

    private string? SetDuration(RuleFile file, string alert, RuleChange change)
    {
        if (DurationText.ParseUnbounded(change.Value) is not { } duration || duration > MaxDuration)
        {
            return "it must be a duration from 0s to 30d, such as 15m";
        }
        if (change.Key == "for" && Enum.TryParse<PageKind>(alert, out _))
        {
            return "the exporter decides when this pages; set paging.delays in its configuration";
        }
        if (DelaysAllTickets(change))
        {
            _addedToTickets[change.Key!] = duration;
            return null;
        }
        if ((alert, change.Key) == ("CommitWentBack", "for") && duration >= TimeSpan.FromHours(1))
        {
            warn(
                change,
                $"{change.Origin}: the alert compares with the last hour, and will never fire; choose less than 1h"
            );
        }
        if (change.Key == "for" && file.Get(alert).For is { } shipped && duration < shipped)
        {
            warn(
                change,
                $"{change.Origin}: shipped with {DurationText.Format(shipped)}, so that nothing normal fires it; "
                    + "a change of the leader takes 36 s, a restart of a member minutes"
            );
        }
        file.Change(alert, block => block.WithDuration(change.Key!, DurationText.Format(duration)));
        return null;
    }

    private string? SetSeverity(RuleFile file, string alert, string severity)
    {
        if (IsTicket(alert))
        {
            return "all tickets have the severity of the alert Ticket; set that, or route by the label ticket";
        }
        if (!IsSeverity(severity))
        {
            return $"that is not a severity; write {alert}.severity=warning";
        }
        file.Change(alert, block => block.WithSeverity(severity));
        return null;
    }

    private static string? SetThreshold(RuleFile file, string alert, RuleChange change)
    {
        var (key, value) = (change.Key!, change.Value);
        var thresholds = RuleThresholds.All.Where(threshold => threshold.Alert == alert).ToList();
        if (thresholds.Find(candidate => candidate.Name == key) is not { } threshold)
        {
            string[] known = ["for", "keep_firing_for", "severity", .. thresholds.Select(candidate => candidate.Name)];
            return $"{alert} has no {Quoted.From(key)}{WordSuggestion.Hint(key, known)}";
        }
        var number = threshold.Parse(value);
        if (number is Invalid(var error))
        {
            return error;
        }
        file.Change(alert, block => block.WithThreshold(threshold, number.Result!));
        return null;
    }

    [GeneratedRegex("^(?!(?i:null|true|false|yes|no|on|off|y|n)$)[A-Za-z][A-Za-z0-9_.-]{0,62}$")]
    private static partial Regex SeverityText();
}
