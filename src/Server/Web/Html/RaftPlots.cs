using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

internal static class RaftPlots
{
    public static Markup Render(ImmutableArray<Sample> samples)
    {
        // A double cannot hold every 64-bit term, so plot the offset from the smallest term and label the real term.
        var minTerm = samples.Min(sample => sample.Term) ?? 0;
        var term = new Plot(
            UiMessages.Term,
            samples,
            new PlotLine(Message.Verbatim("term"), "data", sample => sample.Term - minTerm)
        )
        {
            IsStepLine = true,
            Format = height => $"{minTerm + (ulong)height}",
        };
        var lag = new Plot(
            UiMessages.LagPlot,
            samples,
            new PlotLine(Message.Verbatim("lag"), "data", sample => sample.LagEntries)
        )
        {
            FromZero = true,
            Format = HtmlText.Count,
        };
        return Markup.Join([term.Render(), lag.Render()]);
    }
}
