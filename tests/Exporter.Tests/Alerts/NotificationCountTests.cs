using ClustermgrExporter.Commands.Rehearse;

namespace ClustermgrExporter.Tests.Alerts;

/// <summary>What the example's route makes of the pages of one fault.</summary>
public sealed class NotificationCountTests
{
    [Theory]
    [InlineData("the-access-service-is-dead")]
    [InlineData("a-client-has-no-proxy")]
    [InlineData("a-blobnode-hangs")]
    [InlineData("both-followers-killed")]
    [InlineData("a-leader-hangs")]
    [InlineData("scenario-member-isolated")]
    public void OneFaultNotifiesAtMostThreeTimesAndItsPagesResolveTogether(string name)
    {
        var routing = AlertmanagerRouting.LoadShipped();
        var pages = Matrix.Timeline(Incidents.Named(name)).Pages.ToList();
        var notifications = new List<string>();
        var notified = new HashSet<string>();

        var last = pages.Max(page => page.To) + routing.Pages.Interval;
        for (var at = pages[0].From + routing.Pages.Wait; at <= last; at += routing.Pages.Interval)
        {
            var firing = pages
                .Where(page => page.From <= at && at <= page.To)
                .Select(page => $"Clustermgr{page.Alert}")
                .ToList();
            firing.RemoveAll(target =>
                firing.Exists(source => routing.Inhibitions.Any(rule => rule.Applies(source, target)))
            );
            if (!notified.SetEquals(firing))
            {
                notified = [.. firing];
                notifications.Add(string.Join(' ', firing));
            }
        }

        Assert.True(notifications.Count <= 3, string.Join('\n', notifications));
        // Otherwise the end of one is a firing notification, of another that has recovered too.
        var ends = pages.Select(page => (Name: $"Clustermgr{page.Alert}", page.To)).ToList();
        ends.RemoveAll(target =>
            ends.Exists(source =>
                source.To >= target.To && routing.Inhibitions.Any(rule => rule.Applies(source.Name, target.Name))
            )
        );
        Assert.Single(ends.Select(end => end.To).Distinct());
    }
}
