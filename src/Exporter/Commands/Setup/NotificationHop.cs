using System.Text.Json.Nodes;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The last hop of a test page: whether Alertmanager has sent it. Alertmanager counts its requests only by
/// the kind of integration, so a count proves the page only if no other alert uses that kind.</summary>
/// <param name="instances">The known instances of one Alertmanager cluster, all of which have the page.</param>
internal sealed class NotificationHop(List<WatchedAlertmanager> instances)
{
    public const string Link = "notification";

    /// <summary>How long a receiver usually takes to respond, at most.</summary>
    private static readonly TimeSpan SendTime = TimeSpan.FromSeconds(3);

    private WatchedAlertmanager First => instances[0];

    private List<AlertRoute> Routes => First.Status!.GetNotifyingRoutes(First.Labels);

    /// <summary>Returns null while it is too early to tell.</summary>
    /// <param name="waited">The time since the page has reached Alertmanager.</param>
    public Check? Judge(TimeSpan waited, TimeSpan patience)
    {
        if (FindObstacle() is { } obstacle)
        {
            return obstacle;
        }
        if (instances.Find(instance => instance.InconclusiveReason is not null) is { } unclear)
        {
            return Check.Doubt(Link, unclear.InconclusiveReason!);
        }

        var groupWait = Routes.Max(route => route.Wait);
        if (groupWait + SendTime > patience)
        {
            return Check.Doubt(Link, $"the group_wait of {DurationText.Format(groupWait)} needs a longer --timeout");
        }
        if (waited < groupWait + SendTime)
        {
            return null;
        }

        var integrations = Routes.SelectMany(route => First.Status!.GetIntegrations(route.Receiver)).ToList();
        foreach (var (kind, expected) in integrations.CountBy(kind => kind))
        {
            if (instances.Sum(instance => instance.CountSent(kind)) < expected)
            {
                return waited < patience ? null : ExplainMissing(kind, waited);
            }
        }
        var doubts =
            from busy in instances.SelectMany(instance => instance.BusyReceivers)
            from kind in First.Status!.GetIntegrations(busy.Key).Intersect(integrations)
            select Check.Doubt(Link, $"a notification was sent by {kind}, but it may have been about {busy.Value}");
        return doubts.FirstOrDefault() ?? Check.Ok(Link, $"sent by {string.Join(" and ", integrations.Distinct())}");
    }

    private Check? FindObstacle()
    {
        var status = First.Alert!["status"];
        if (status?["silencedBy"] is JsonArray and [var silence, ..])
        {
            return Check.Fail(
                "silences",
                $"it is silenced by {silence}",
                "expire that silence, or add a subject to it"
            );
        }
        if (status?["inhibitedBy"] is JsonArray and [var source, ..])
        {
            return Check.Fail(
                "inhibitions",
                $"it is inhibited by the alert with the fingerprint {source}",
                "exclude alertname=~\"Clustermgr.+\" from that entry of inhibit_rules"
            );
        }
        // Newer versions report this, but only after group_wait.
        if (status?["mutedBy"] is JsonArray and [var interval, ..])
        {
            return FailMuted($"it is muted by the time interval {interval}");
        }
        var lost = First.Status?.CheckReceivers([First.Labels]);
        return lost is null ? null : lost with { Result = Check.Grade.Failed };
    }

    private Check ExplainMissing(string kind, TimeSpan waited)
    {
        var missing = $"it was not sent by {kind} within {waited.TotalSeconds:0} s";
        if (First.Status!.Peers.Length > instances.Count)
        {
            return Check.Doubt(Link, $"{missing}, but another instance of this Alertmanager cluster may have sent it");
        }
        if (instances.Sum(instance => instance.CountFailed(kind)) is > 0 and var failed)
        {
            return Check.Fail(
                Link,
                $"{missing}: {Pluralizer.Count((int)failed, "attempt")} failed",
                "Alertmanager's log has the error; correct the receiver's address or key"
            );
        }
        if (First.HasJoinedGroup)
        {
            var interval = DurationText.Format(Routes.Max(route => route.Interval));
            return Check.Doubt(Link, $"it joined the group of another alert, which notifies only every {interval}");
        }
        return Routes.SelectMany(route => route.TimeIntervals).ToList() is [_, ..] intervals
            ? FailMuted($"{missing}: its route has the time interval {Check.List(intervals)}")
            : Check.Fail(
                Link,
                missing,
                "read Alertmanager's log. After an earlier test page, try again in ten minutes"
            );
    }

    private static Check FailMuted(string detail) => Check.Fail("routes", detail, "route pages without that interval");
}
