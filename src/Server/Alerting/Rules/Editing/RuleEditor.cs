using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>Applies set and drop to the built-in rules, for the configuration and for the command rules.</summary>
internal sealed partial class RuleEditor(Action<RuleChange, string> fail, Action<RuleChange, string> warn)
{
    private static readonly TimeSpan MaxDuration = TimeSpan.FromDays(30);

    /// <summary>The thresholds of tickets.yaml are part of its expressions, so they are changed in the text.</summary>
    private readonly RuleFile _ticketFile = RuleFile.Parse(TicketRules.Read());

    private readonly HashSet<string> _dropped = [];

    /// <summary>The durations that are set for tickets. Those of the alert Ticket are added to every ticket.</summary>
    private readonly Dictionary<(string Alert, string Key), TimeSpan> _ticketDurations = [];

    /// <summary>Whether the rules get the alert that always fires.</summary>
    public bool AddsWatchdog { get; init; }

    /// <summary>The rules for Prometheus.</summary>
    public RuleFile Rules =>
        field ??= RuleFile.Parse(BuiltInRules.Read() + (AddsWatchdog ? $"\n{EmbeddedFile.Read("watchdog.yaml")}" : ""));

    public static bool IsSeverity(string text) => SeverityText().IsMatch(text);

    /// <summary>The tickets that the exporter decides, and that Prometheus only delivers.</summary>
    private IEnumerable<Rule> Tickets =>
        TicketRules.Shipped.All.Where(rule => rule.IsAlert && !_dropped.Contains(rule.Name));

    /// <summary>Whether the change leaves the rules of Prometheus as they are.</summary>
    public bool IsForExporter(RuleChange change) => FindTicket(change.Alert) is not null || DelaysAllTickets(change);

    public AlertRules GetTickets() =>
        new(
            from rule in TicketRules.Load($"{_ticketFile}").All
            where !_dropped.Contains(rule.Name)
            select rule with
            {
                For = GetDuration(rule, "for", rule.For),
                KeepFiringFor = GetDuration(rule, "keep_firing_for", rule.KeepFiringFor),
            }
        );

    public void Apply(RuleChange change)
    {
        if (_dropped.Contains(change.Alert))
        {
            return;
        }
        var ticket = FindTicket(change.Alert);
        if ((ticket?.ShortName ?? Rules.Find(change.Alert)) is not { } alert)
        {
            var known = Rules.Alerts.Concat(Tickets.Select(rule => rule.ShortName));
            var hint = WordSuggestion.Hint(change.Alert, known, "the runbooks list them all");
            fail(change, $"{change.Origin.Split(' ')[0]}: there is no alert {Quoted.From(change.Alert)}{hint}");
            return;
        }
        var error = change.Key switch
        {
            null => Drop(alert, change),
            "for" or "keep_firing_for" => SetDuration(alert, ticket, change),
            "severity" when ticket is not null =>
                "all tickets have the severity of the alert Ticket; set that, or route by the label ticket",
            "severity" => SetSeverity(alert, change.Value),
            _ => SetThreshold(ticket is null ? Rules : _ticketFile, alert, change),
        };
        if (error is not null)
        {
            fail(change, $"{change.Origin}: {error}");
        }
    }

    /// <summary>The exporter applies such a key of its file, so that all views and senders obey it.</summary>
    public static bool DelaysAllTickets(RuleChange change) =>
        change is { Alert: "Ticket" or Ticket.AlertName, Key: "for" or "keep_firing_for", Line: > 0 };

    private Rule? FindTicket(string name) =>
        Tickets.FirstOrDefault(rule => name == rule.Name || name == rule.ShortName);

    private TimeSpan GetDuration(Rule ticket, string key, TimeSpan shipped) =>
        _ticketDurations.GetValueOrDefault((ticket.ShortName, key), shipped)
        + _ticketDurations.GetValueOrDefault((nameof(Ticket), key));

    private string? Drop(string alert, RuleChange change)
    {
        if (FindTicket(alert) is null)
        {
            Rules.Drop(alert);
        }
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

    /// <param name="ticket">Null for a rule of Prometheus.</param>
    private string? SetDuration(string alert, Rule? ticket, RuleChange change)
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
            _ticketDurations[(alert, change.Key!)] = duration;
            return null;
        }
        if ((alert, change.Key) == ("CommitWentBack", "for") && duration >= TimeSpan.FromHours(1))
        {
            warn(
                change,
                $"{change.Origin}: the alert compares with the last hour, and will never fire; choose less than 1h"
            );
        }
        if (change.Key == "for" && (ticket?.For ?? Rules.Get(alert).For) is { } shipped && duration < shipped)
        {
            warn(
                change,
                $"{change.Origin}: shipped with {DurationText.Format(shipped)}, so that nothing normal fires it; "
                    + "a change of the leader takes 36 s, a restart of a member minutes"
            );
        }
        if (ticket is null)
        {
            Rules.Change(alert, block => block.WithDuration(change.Key!, DurationText.Format(duration)));
        }
        else
        {
            _ticketDurations[(alert, change.Key!)] = duration;
        }
        return null;
    }

    private string? SetSeverity(string alert, string severity)
    {
        if (!IsSeverity(severity))
        {
            return $"that is not a severity; write {alert}.severity=warning";
        }
        Rules.Change(alert, block => block.WithSeverity(severity));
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
        // The file has no rule for the ticket of a condition. The condition reads the number from the configuration.
        file.Change(alert, block => block.WithThreshold(threshold, number.Result!));
        return null;
    }

    [GeneratedRegex("^(?!(?i:null|true|false|yes|no|on|off|y|n)$)[A-Za-z][A-Za-z0-9_.-]{0,62}$")]
    private static partial Regex SeverityText();
}
