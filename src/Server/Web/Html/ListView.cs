using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

internal static class ListView
{
    public static Message Describe(StatusLevel level) =>
        level switch
        {
            StatusLevel.Page => UiMessages.Urgent,
            StatusLevel.Ticket => UiMessages.ToLookAt,
            StatusLevel.Unknown => UiMessages.NotKnown,
            _ => UiMessages.Healthy,
        };

    /// <summary>Returns the page title, such as "2 of 40 clusters need a look".</summary>
    public static Message Title(ImmutableArray<ClusterStatus> clusters)
    {
        if (clusters.IsEmpty)
        {
            return UiMessages.NoCluster;
        }
        var unhealthy = clusters.Count(cluster => VerdictText.GetLevel(cluster) != StatusLevel.Good);
        var all = HtmlText.Counted(clusters.Length, "cluster");
        return unhealthy == 0 ? UiMessages.AllHealthy(all) : UiMessages.SomeNotHealthy(HtmlText.Count(unhealthy), all);
    }

    public static Markup Render(ImmutableArray<ClusterStatus> clusters, ListQuery query)
    {
        var found = query.Apply(clusters);
        var pages =
            query.Page == ListQuery.All ? 1 : Math.Max(1, (found.Length + ListQuery.PageSize - 1) / ListQuery.PageSize);
        var page = Math.Clamp(query.Page, 1, pages);
        var first = (page - 1) * ListQuery.PageSize;
        var last = query.Page == ListQuery.All ? found.Length : Math.Min(first + ListQuery.PageSize, found.Length);
        return new ClusterListTemplate
        {
            Clusters = clusters,
            Query = query,
            Shown = found[first..last],
            Count = FormatCount(first, last, found.Length, clusters.Length),
            Number = page,
            LastNumber = pages,
        };
    }

    private static Message FormatCount(int first, int last, int found, int all) =>
        last - first < found
            ? UiMessages.Range(HtmlText.Count(first + 1), HtmlText.Count(last), HtmlText.Counted(found, "cluster"))
        : found == all ? HtmlText.Counted(all, "cluster")
        : UiMessages.PartOf(HtmlText.Count(found), HtmlText.Counted(all, "cluster"));
}
