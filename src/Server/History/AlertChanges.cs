using System.Collections.Frozen;
using Clustermgr.Analysis.Paging;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.History;

/// <summary>Turns changes of the alert list into events for the log and the timeline.</summary>
internal static class AlertChanges
{
    public static IEnumerable<ClusterChange> Between(AlertList? before, AlertList after)
    {
        var previous = GetLogged(before);
        var current = GetLogged(after);
        foreach (var (key, alert) in current.Where(entry => !previous.ContainsKey(entry.Key)))
        {
            var text = Message.ForAlert(alert.Name, alert.Sentence, alert.Subject);
            yield return new(EventType.Alert, alert.Name, true, text) { Part = key.Key };
        }

        foreach (var (key, alert) in previous.Where(entry => !current.ContainsKey(entry.Key)))
        {
            var subject =
                alert.Subject.Length > 0
                    ? UiMessages.Named(Message.Verbatim(""), Message.ForSubject(alert.Subject))
                    : Message.Verbatim("");
            var text = alert.FiresAt is null
                ? UiMessages.AlertResolved(alert.Name, subject)
                : UiMessages.AlertCleared(alert.Name, subject);
            yield return new(EventType.Alert, alert.Name, false, text) { Part = key.Key };
        }
    }

    public static IEnumerable<ClusterChange> Between(PageList before, PageList after) =>
        [
            .. after
                .Open.ExceptBy(before.Open.Select(page => page.Key), page => page.Key)
                .Select(page => Create(page, isBad: true, UiMessages.PageOpened(Describe(page)))),
            .. before
                .Open.ExceptBy(after.Open.Select(page => page.Key), page => page.Key)
                .Select(page => Create(page, isBad: false, UiMessages.PageResolved(Describe(page)))),
        ];

    private static Message Describe(Page page) =>
        Message.ForAlert($"{page.Key.Kind}", page.Title, page.Key.Subject.Label);

    private static ClusterChange Create(Page page, bool isBad, Message text) =>
        new(EventType.Alert, $"{page.Key.Kind}", isBad, text) { Part = page.Key.Subject.Label };

    /// <summary>Alerts that are logged only once they fire, because their cause is already logged as an event or
    /// because every election makes them pending. All other alerts are logged as soon as they are pending.</summary>
    private static readonly FrozenSet<string> LoggedWhenFiring = FrozenSet.Create(
        StringComparer.Ordinal,
        "CommitWentBack",
        "DiskBroken",
        "MemberAuthRefused",
        "MemberDown",
        "MemberForwarding",
        "MemberIsolated",
        "PeerLagging",
        "PeerNotReplicating",
        "TaskSwitchIneffective",
        "TaskSwitchOff",
        "TermChurn",
        "TransferStuck"
    );

    private static Dictionary<(string Name, string Key), Alert> GetLogged(AlertList? alerts) =>
        (alerts?.Alerts ?? [])
            // The changes of these pages are logged already.
            .Where(alert => alert is not { IsPage: true, PageKey: not null })
            .Where(alert => alert.IsFiring || !LoggedWhenFiring.Contains(alert.Name))
            .ToDictionary(alert => (alert.Name, alert.Key));
}
