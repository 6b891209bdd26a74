using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

internal sealed record PlotRange(string Key, Message Words, TimeSpan Span)
{
    public static readonly ImmutableArray<PlotRange> All =
    [
        new("10m", UiMessages.Minutes(10), TimeSpan.FromMinutes(10)),
        new("1h", UiMessages.Hours(1), TimeSpan.FromHours(1)),
        new("6h", UiMessages.Hours(6), TimeSpan.FromHours(6)),
    ];

    /// <summary>Parses the ?range= parameter. An unknown value selects the full six hours.</summary>
    public static PlotRange Parse(string text) => All.FirstOrDefault(range => range.Key == text) ?? All[^1];

    /// <summary>Returns the ranges that make a difference: the axis ends where the samples do.</summary>
    public static List<PlotRange> GetOffered(TimeSpan recorded) =>
        [.. All.Where((_, index) => index == 0 || recorded > All[index - 1].Span)];

    public ImmutableArray<Sample> Filter(ImmutableArray<Sample> samples, DateTimeOffset now) =>
        samples.RemoveAll(sample => now - sample.At > Span);

    public string GetUrl(string cluster, string find) =>
        $"?cluster={Uri.EscapeDataString(cluster)}{(this == All[^1] ? "" : $"&range={Key}")}"
        + (find.Length == 0 ? "" : $"&find={Uri.EscapeDataString(find)}");
}
