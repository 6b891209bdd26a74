using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

internal static class SpacePlots
{
    public static Markup Gauges(ClusterAnalysis analysis)
    {
        var types = DiskFacts
            .NodeTypes(analysis.Storage.LeaderStat)
            .Where(node => node.Space.Total is not null && DiskTables.IsInUse(node))
            .ToList();
        return types.Count == 0
            ? HtmlText.Note(UiMessages.NeedsLeader, "gauge")
            : Markup.Join([
                .. types.Select(node => Gauge(analysis, node.Type, node.Space, types.Count > 1)),
                Explained,
            ]);
    }

    private static readonly Markup Explained = Tag.Create(
        "p",
        [("class", "quiet"), ("data-key", "explained")],
        Tag.Plain("small", UiMessages.WritableExplained)
    );

    public static Markup Render(ImmutableArray<Sample> samples) =>
        new Plot(
            UiMessages.SpacePlot,
            samples,
            new PlotLine(UiMessages.TotalSpace, "calm", sample => sample.TotalBytes),
            new PlotLine(UiMessages.WritableBytes, "data", sample => sample.WritableBytes)
        )
        {
            FromZero = true,
            Format = bytes => ByteSizeText.Format((long)bytes),
        }.Render();

    /// <summary>Renders a separate bar for each statistic, because they overlap: writable space is part of free
    /// space.</summary>
    private static Markup Gauge(ClusterAnalysis analysis, string type, SpaceReading space, bool named)
    {
        // Writable space is shown relative to the capacity for user data, which excludes parity.
        var fillable = DiskFacts.GetCapacity(analysis.Storage, type);
        (Message Name, long? Bytes, string Class, bool Always)[] rows =
        [
            (UiMessages.UsedSpace, space.Used, "strong", true),
            (UiMessages.FreeSpace, space.Free, "calm", true),
            (UiMessages.WritableBytes, space.Writable, "data", true),
            (Message.ForState("read-only"), space.Readonly, "calm", false),
            (Message.ForState("reserved"), space.Reserved, "calm", false),
        ];
        var total = space.Total!.Value;
        return new SpaceTemplate
        {
            NodeType = type,
            Title = named ? UiMessages.TotalOf(type) : UiMessages.TotalSpace,
            Total = total,
            Rows = rows.Where(row => row.Always || row.Bytes > 0)
                .Select(row => (row.Name, row.Bytes, row.Class == "data" ? fillable ?? 0 : total, row.Class)),
        };
    }
}
