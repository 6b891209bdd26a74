using Clustermgr.Formatting;
using ClustermgrExporter.Polling.History;

namespace ClustermgrExporter.Web.Html;

internal sealed record PlotRange(string Key, Message Words, TimeSpan Span)
{
    private static readonly PlotRange Whole = new("6h", UiMessages.Hours(6), TimeSpan.FromHours(6));

    public static readonly ImmutableArray<PlotRange> All =
    [
        new("10m", UiMessages.Minutes(10), TimeSpan.FromMinutes(10)),
        new("1h", UiMessages.Hours(1), TimeSpan.FromHours(1)),
        Whole,
    ];

    /// <summary>Parses the ?range= parameter. An unknown value selects the full six hours.</summary>
    public static PlotRange Parse(string text) => All.FirstOrDefault(range => range.Key == text) ?? Whole;

    public ImmutableArray<Sample> Filter(ImmutableArray<Sample> samples, DateTimeOffset now) =>
        samples.RemoveAll(sample => now - sample.At > Span);

    public string GetUrl(string cluster) =>
        $"?cluster={Uri.EscapeDataString(cluster)}{(this == Whole ? "" : $"&range={Key}")}";
}
