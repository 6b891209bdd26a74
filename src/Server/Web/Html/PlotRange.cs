namespace ClustermgrExporter.Web.Html;

internal sealed record PlotRange(string Key, Message Words, TimeSpan Span)
{
    private static readonly PlotRange Whole = new("6h", PageMessages.Hours(6), TimeSpan.FromHours(6));

    private static readonly PlotRange[] All =
    [
        new("10m", PageMessages.Minutes(10), TimeSpan.FromMinutes(10)),
        new("1h", PageMessages.Hours(1), TimeSpan.FromHours(1)),
        Whole,
    ];

    /// <summary>Parses the ?range= parameter. An unknown value selects the full six hours.</summary>
    public static PlotRange Parse(string text) => Array.Find(All, range => range.Key == text) ?? Whole;

    public ImmutableArray<Sample> Filter(ImmutableArray<Sample> samples, DateTimeOffset now) =>
        samples.RemoveAll(sample => now - sample.At > Span);

    public Markup Choice(string cluster) =>
        Markup.From(
            $"""
            <nav class="ranges" aria-label="Range of the plots" data-key="ranges"><ul><li>{PageMessages.Plots}</li>
            {All.Select(range =>
                Markup.From($"<li>{Link(range, cluster)}</li>")
            )}</ul></nav>
            """
        );

    private Markup Link(PlotRange range, string cluster)
    {
        var current = range == this ? Markup.From($" aria-current=\"true\"") : null;
        var parameter = range == Whole ? "" : $"&range={range.Key}";
        return Markup.From(
            $"""<a href="?cluster={Uri.EscapeDataString(cluster)}{parameter}"{current}>{range.Words}</a>"""
        );
    }
}
