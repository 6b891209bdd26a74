using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Web.Html;

/// <summary>The filter, sort order and page of the cluster list. Invalid values are ignored, because people edit URLs
/// by hand.</summary>
/// <param name="Text">Search terms that must all match, ignoring case; "" matches every cluster.</param>
/// <param name="Page">The page number from 1, or <see cref="All"/> to disable paging.</param>
internal sealed record ListQuery(string Text, bool OnlyFindings, int Page)
{
    public const int PageSize = 100,
        All = 0;

    private const string AllPages = "all";

    public ListColumn SortColumn { get; init; } = ListRow.Verdict;

    public bool Reversed { get; init; }

    public ImmutableArray<string> SearchTerms =>
        [.. Text.ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)];

    public static ListQuery Parse(IQueryCollection query)
    {
        var sort = query["sort"].ToString();
        return new(query["q"].ToString().Trim(), query["findings"] == "1", ParsePage(query["page"].ToString()))
        {
            SortColumn = ListRow.Columns.FirstOrDefault(column => column.Key == sort.TrimStart('-')) ?? ListRow.Verdict,
            Reversed = sort.StartsWith('-'),
        };
    }

    /// <summary>Filters and sorts the clusters, without paging. The sort is stable, and unknown values come
    /// last.</summary>
    public ImmutableArray<ClusterStatus> Apply(ImmutableArray<ClusterStatus> clusters)
    {
        var words = SearchTerms;
        var found = clusters.Where(page =>
        {
            var texts = ListRow.GetVisibleText(page).Concat(ListRow.GetHiddenText(page)).ToList();
            return words.All(word => texts.Exists(text => text.Contains(word, StringComparison.OrdinalIgnoreCase)))
                && !(OnlyFindings && VerdictText.GetLevel(page) == StatusLevel.Good);
        });
        var rows = found.Select(page => (Page: page, Value: SortColumn.GetValue(page)));
        var known = rows.OrderBy(row => row.Value is null);
        var sorted =
            SortColumn.Descending != Reversed
                ? known
                    .ThenByDescending(row => row.Value?.Number)
                    .ThenByDescending(row => row.Value?.Text, StringComparer.Ordinal)
                : known.ThenBy(row => row.Value?.Number).ThenBy(row => row.Value?.Text, StringComparer.Ordinal);
        return [.. sorted.Select(row => row.Page)];
    }

    public string Address(int page) =>
        $"?{string.Join('&', [.. Parts(), $"page={(page == All ? AllPages : page.ToString(CultureInfo.InvariantCulture))}"])}";

    /// <summary>Returns the URL that sorts the list by a column, or reverses the order if already sorted by
    /// it.</summary>
    public string Address(ListColumn column)
    {
        var other = this with { SortColumn = column, Reversed = column == SortColumn && !Reversed };
        var parts = other.Parts().ToList();
        return parts.Count == 0 ? "./" : $"?{string.Join('&', parts)}";
    }

    /// <summary>The value of the ?sort= parameter; null for the default order.</summary>
    public string? Sort =>
        Reversed ? $"-{SortColumn.Key}"
        : SortColumn == ListRow.Verdict ? null
        : SortColumn.Key;

    private IEnumerable<string> Parts() =>
        new[]
        {
            Text.Length > 0 ? $"q={Uri.EscapeDataString(Text)}" : null,
            OnlyFindings ? "findings=1" : null,
            Sort is { } sort ? $"sort={sort}" : null,
        }.OfType<string>();

    private static int ParsePage(string text) =>
        text == AllPages ? All
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var page) ? Math.Max(1, page)
        : 1;
}
