namespace ClustermgrExporter.Web.Html;

internal static class Timeline
{
    /// <param name="events">The events, oldest first.</param>
    /// <param name="began">When the exporter started polling the cluster; null if that was long ago.</param>
    public static Markup Render(ImmutableArray<ClusterEvent> events, DateTimeOffset? began)
    {
        var since = began is { } start ? Markup.From($" {PageMessages.EventsBegin(TimeText.At(start))}") : null;
        if (events.IsEmpty)
        {
            return Markup.From($"""<p class="none">{PageMessages.NoEvents}{since}</p>""");
        }
        return Markup.From(
            $"""
            <p class="none" data-key="since">{PageMessages.TimesAreUtc}{since}</p>
            <ol class="timeline" tabindex="0" aria-label="Events, newest first" data-key="events">{events
                .Reverse()
                .Select(Event)}</ol>
            """
        );
    }

    private static Markup Event(ClusterEvent entry)
    {
        var (kind, subject, _, words) = entry.Change;
        var named = kind == ClusterChange.Disk ? PageMessages.DiskId(subject) : Message.Verbatim(subject);
        return Markup.From(
            $"""
            <li data-key="{entry.Id}">{TimeText.At(entry.At)}{(
                entry.Change.Bad ? StateIcon.Ticket : StateIcon.Event
            )}<span class="kind">{Message.ForState(kind)}</span><span class="sentence">{(
                subject.Length > 0 ? Markup.From($"<b>{named}</b> ") : null
            )}{words}</span></li>

            """
        );
    }
}
