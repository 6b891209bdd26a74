namespace ClustermgrExporter.Web.Html;

internal static class ListView
{
    private static readonly (StatusLevel Level, Message Words)[] LevelTexts =
    [
        (StatusLevel.Page, PageMessages.Urgent),
        (StatusLevel.Ticket, PageMessages.ToLookAt),
        (StatusLevel.Unknown, PageMessages.NotKnown),
        (StatusLevel.Good, PageMessages.Healthy),
    ];

    /// <summary>Returns the page title, such as "2 of 40 clusters not healthy".</summary>
    public static Message Title(ImmutableArray<ClusterPage> clusters)
    {
        if (clusters.IsEmpty)
        {
            return PageMessages.NoCluster;
        }
        var unhealthy = clusters.Count(cluster => VerdictText.GetLevel(cluster) != StatusLevel.Good);
        var all = HtmlText.Counted(clusters.Length, "cluster");
        return unhealthy == 0
            ? PageMessages.AllHealthy(all)
            : PageMessages.SomeNotHealthy(HtmlText.Count(unhealthy), all);
    }

    public static Markup Render(ImmutableArray<ClusterPage> clusters, ListQuery query)
    {
        var found = query.Apply(clusters);
        var pages =
            query.Page == ListQuery.All ? 1 : Math.Max(1, (found.Length + ListQuery.PageSize - 1) / ListQuery.PageSize);
        var page = Math.Clamp(query.Page, 1, pages);
        var first = (page - 1) * ListQuery.PageSize;
        var last = query.Page == ListQuery.All ? found.Length : Math.Min(first + ListQuery.PageSize, found.Length);
        var heads = ListRow.Columns.Select(column => Head(query, column));
        var words = query.SearchTerms;
        var rows = found[first..last].Select(cluster => ListRow.Render(cluster, words));
        return Markup.From(
            $"""
            <div class="list" data-key="list">
            <div class="head"><h1 tabindex="-1">{PageMessages.Clusters}</h1>{Summary(clusters)}</div>
            {Search(query, FormatCount(first, last, found.Length, clusters.Length))}
            <table class="cards clusters" role="table"><caption class="spoken">{PageMessages.Clusters}</caption>
            <thead role="rowgroup"><tr role="row" data-label="{PageMessages.SortBy}">{heads}</tr></thead>
            <tbody role="rowgroup">{rows}</tbody></table>
            {(found.IsEmpty ? None(clusters, query) : null)}
            {(pages > 1 ? Pages(query, page, pages) : null)}
            {(
                clusters.MaxBy(cluster => cluster.Snapshot.WallClockAt) is { } newest
                    ? DetailView.RenderAge(newest.Snapshot)
                    : null
            )}
            </div>
            """
        );
    }

    private static Markup Head(ListQuery query, ListColumn column)
    {
        var order = column.Descending != query.Reversed ? "descending" : "ascending";
        var sorted = column == query.SortColumn ? Markup.From($" aria-sort=\"{order}\"") : null;
        return Markup.From(
            $"""
            <th scope="col" role="columnheader"{Table.Class(column.Column)}{sorted}><a href="{query.Address(
                column
            )}">{column.Column.Label}</a></th>
            """
        );
    }

    private static Markup None(ImmutableArray<ClusterPage> clusters, ListQuery query)
    {
        var reason =
            clusters.IsEmpty || query is { OnlyFindings: true, Text.Length: 0 }
                ? Title(clusters)
                : PageMessages.NoClusterMatches;
        return Markup.From($"""<p class="none">{reason}</p>""");
    }

    private static Markup Summary(ImmutableArray<ClusterPage> clusters)
    {
        var counts = clusters.CountBy(VerdictText.GetLevel).ToDictionary();
        return Markup.From(
            $"""
            <p class="summary">{LevelTexts
                .Where(entry => counts.ContainsKey(entry.Level))
                .Select(entry =>
                    Markup.From(
                        $"""
                        <span class="{VerdictText.GetCssClass(entry.Level)}"><b>{HtmlText.Count(
                            counts[entry.Level]
                        )}</b> {entry.Words} </span>
                        """
                    )
                )}</p>
            """
        );
    }

    private static Message FormatCount(int first, int last, int found, int all) =>
        last - first < found
            ? PageMessages.Range(HtmlText.Count(first + 1), HtmlText.Count(last), HtmlText.Counted(found, "cluster"))
        : found == all ? HtmlText.Counted(all, "cluster")
        : PageMessages.PartOf(HtmlText.Count(found), HtmlText.Counted(all, "cluster"));

    private static Markup Search(ListQuery query, Message shown)
    {
        var isChecked = query.OnlyFindings ? Markup.From($" checked") : null;
        return Markup.From(
            $"""
            <form role="search" class="search" method="get" action="./">
            <label for="q">{PageMessages.SearchClusters}</label>
            <input id="q" name="q" type="search" value="{query.Text}" autocomplete="off" spellcheck="false"
            aria-describedby="shown" aria-keyshortcuts="/"><kbd class="hint" aria-hidden="true"
            title="press / to search">/</kbd>
            <span class="only"><input id="findings" name="findings" type="checkbox" value="1"{isChecked}><label
            for="findings">{PageMessages.OnlyThoseWithFindings}</label></span>
            {(query.Sort is { } sort ? Markup.From($"""<input type="hidden" name="sort" value="{sort}">""") : null)}
            <button class="plain" type="submit">{PageMessages.Show}</button>
            <p id="shown" class="shown">{shown}</p>
            </form>
            """
        );
    }

    private static Markup Pages(ListQuery query, int page, int pages)
    {
        var previous =
            page > 1
                ? Markup.From($"""<a rel="prev" href="{query.Address(page - 1)}">{PageMessages.Previous}</a> """)
                : null;
        var next =
            page < pages
                ? Markup.From($""" <a rel="next" href="{query.Address(page + 1)}">{PageMessages.Next}</a>""")
                : null;
        return Markup.From(
            $"""
            <nav class="pages" aria-label="Pages of the list">
            <p>{previous}{PageMessages.PageOf(page, pages)}{next}, <a href="{query.Address(
                ListQuery.All
            )}">{PageMessages.AllOnOnePage}</a></p>
            </nav>
            """
        );
    }
}
