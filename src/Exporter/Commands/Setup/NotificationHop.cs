using System.Text.Json.Nodes;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The last hop of a test page: whether Alertmanager has sent it. Alertmanager only counts its requests, so
/// a count proves the page only if no request has failed, and no other alert uses that counter.</summary>
/// <param name="instances">The known instances of one Alertmanager cluster, all of which have the page.</param>
internal sealed class NotificationHop(List<WatchedAlertmanager> instances, DateTimeOffset now)
{
    public const string Link = "notification";

    private const string FixReceiver = "Alertmanager's log has the error; correct the receiver's address or key";

    /// <summary>How long a receiver usually takes to respond, at most.</summary>
    private static readonly TimeSpan SendTime = TimeSpan.FromSeconds(3);

    private WatchedAlertmanager First => instances[0];

    private List<AlertRoute> AllRoutes => First.Status?.GetNotifyingRoutes(First.Labels) ?? [];

    private List<AlertRoute> MutedRoutes => AllRoutes.FindAll(route => First.Status!.IsMuted(route, now) is true);

    private List<AlertRoute> Routes => [.. AllRoutes.Except(MutedRoutes)];

    /// <summary>One entry for each request that the page needs.</summary>
    private List<RequestCounter> Counters => [.. Routes.SelectMany(route => GetCounters(route.Receiver))];

    /// <summary>Returns null while it is too early to tell.</summary>
    /// <param name="waited">The time since the page has reached Alertmanager.</param>
    public Check? Judge(TimeSpan waited, TimeSpan patience)
    {
        if (Decide(waited, patience) is not { } verdict)
        {
            return null;
        }
        List<string> failures =
        [
            .. from counter in Counters.Distinct()
            where CountFailed(counter) > 0
            select $"{Pluralizer.Count(CountFailed(counter), $"{counter.Kind} attempt")} failed",
        ];
        var muted =
            from route in MutedRoutes
            let intervals = Check.List([.. route.MuteIntervals, .. route.ActiveIntervals])
            select $"the route to {route.Receiver} is muted now by the time interval {intervals}";
        return verdict with
        {
            Detail = string.Join("; ", [verdict.Detail, .. failures, .. muted]),
            Fix = verdict.Fix ?? (failures.Count > 0 ? FixReceiver : null),
        };
    }

    private Check? Decide(TimeSpan waited, TimeSpan patience)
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

        foreach (var (counter, expected) in Counters.CountBy(counter => counter))
        {
            if (instances.Sum(instance => instance.CountSent(counter)) < expected)
            {
                return waited < patience ? null : ExplainMissing(counter, waited);
            }
        }
        var sent = $"sent by {string.Join(" and ", Counters.Select(counter => counter.Kind).Distinct())}";
        foreach (var (receiver, alert) in instances.SelectMany(instance => instance.BusyReceivers))
        {
            if (GetCounters(receiver).Intersect(Counters).Any())
            {
                return Check.Doubt(Link, $"a notification was {sent}, but it may have been about {alert}");
            }
        }
        return Counters.Exists(counter => CountFailed(counter) > 0)
            ? Check.Doubt(Link, $"a notification was {sent}, but it may have been about another alert")
            : Check.Ok(Link, sent);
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
        if (MutedRoutes.Count > 0 && Routes.Count == 0)
        {
            return Check.Fail("routes", "no route sends it at this time", "give pages a route for every hour");
        }
        var lost = First.Status?.CheckReceivers([First.Labels]);
        return lost is null ? null : lost with { Result = Check.Grade.Failed };
    }

    private Check ExplainMissing(RequestCounter counter, TimeSpan waited)
    {
        var missing = $"it was not sent by {counter.Kind} within {waited.TotalSeconds:0} s";
        if (First.Status!.Peers.Length > instances.Count)
        {
            return Check.Doubt(Link, $"{missing}, but another instance of this Alertmanager cluster may have sent it");
        }
        if (CountFailed(counter) > 0)
        {
            return Check.Fail(Link, missing, FixReceiver);
        }
        if (First.HasJoinedGroup)
        {
            var interval = DurationText.Format(Routes.Max(route => route.Interval));
            return Check.Doubt(Link, $"it joined the group of another alert, which notifies only every {interval}");
        }
        return Routes.Find(route => First.Status.IsMuted(route, now) is null) is { } timed
            ? Check.Doubt(Link, $"{missing}, but a time interval may mute the route to {timed.Receiver}")
            : Check.Fail(
                Link,
                missing,
                "read Alertmanager's log. After an earlier test page, try again in ten minutes"
            );
    }

    private IEnumerable<RequestCounter> GetCounters(string receiver) =>
        First.Status!.GetIntegrations(receiver).Select(kind => First.GetCounter(receiver, kind));

    private int CountFailed(RequestCounter counter) =>
        (int)
            instances
                .Where(instance => instance.InconclusiveReason is null)
                .Sum(instance => instance.CountFailed(counter));
}
