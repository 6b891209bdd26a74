using Clustermgr.Formatting;
using Clustermgr.Sources;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

internal static class DetailView
{
    public static Message Title(ClusterStatus status) =>
        UiMessages.TabTitle(status.VerdictMessage, status.Snapshot.Cluster);

    /// <param name="incidents">The cluster's recorded incidents, newest first.</param>
    /// <param name="alone">True if this is the only cluster, which hides the link to the cluster list.</param>
    /// <param name="find">The host or disk that is searched for; "" for none.</param>
    public static Markup Render(
        ClusterStatus status,
        ClusterHistory history,
        ImmutableArray<IncidentRecord> incidents,
        bool alone,
        PlotRange range,
        string find = ""
    ) =>
        new ClusterTemplate
        {
            Status = status,
            History = history,
            Incidents = incidents,
            IsAlone = alone,
            Range = range,
            Find = find,
        };

    /// <summary>Renders the time of the data for browsers without JavaScript. Otherwise the header shows it.</summary>
    public static Markup RenderAge(ClusterSnapshot snapshot) =>
        Tag.Paragraph("quiet plain", UiMessages.AsOf(TimeText.At(snapshot.WallClockAt)));

    /// <summary>Returns a value that status.js compares to announce status changes; "" before the first poll.</summary>
    public static string GetVerdict(ClusterStatus status) =>
        status.Snapshot.PolledOnce
            ? $"{VerdictText.GetLevel(status)} {status.Counts.Pages} {status.Counts.Tickets}"
            : "";
}
