using Clustermgr.Analysis;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Html;

/// <summary>Renders disk counts by IDC and state. States overlap, so each state has its own bar. Only usable and
/// expired disks share a bar, because together they are the available disks.</summary>
internal static class DiskTables
{
    private sealed record StateBar(string State, Func<IdcDocument, long?> Count, string Class);

    private static readonly StateBar[] OtherStates =
    [
        new("broken", idc => idc.Broken, "bad"),
        new("repairing", idc => idc.Repairing, "warn"),
        new("dropping", idc => idc.Dropping, "calm"),
        new("read-only", idc => idc.Readonly, "calm"),
        new("repaired", idc => idc.Repaired, "calm"),
        new("dropped", idc => idc.Dropped, "calm"),
    ];

    public static Markup ByIdc(ClusterAnalysis analysis)
    {
        var types = DiskFacts.NodeTypes(analysis.Storage.LeaderStat).ToList();
        return types.Count == 0
            ? Tag.Paragraph("none", UiMessages.NeedsLeader)
            : Markup.Join(types.Where(IsInUse).Select(node => ByIdc(analysis.Storage, node.Type, node.Space)));
    }

    /// <summary>Whether the cluster has nodes of this type. Most clusters have no shardnodes.</summary>
    public static bool IsInUse((string Type, SpaceReading Space) node) =>
        node.Type == "blobnode" || node.Space is { Nodes: > 0 } or { Disks: > 0 } or { Total: > 0 };

    public static Markup Health(DiskAnalysis analysis)
    {
        var (table, health) = (DiskReports.Unhealthy(analysis), analysis.Health);
        var rows = table.Rows.IsEmpty ? null : Table.Render(UiMessages.UnhealthyDisks, table);
        var counts = UiMessages.DisksMeasured(
            HtmlText.Count(health.Count(DiskHealth.Ok)),
            HtmlText.Count(health.Count(DiskHealth.Unmeasured))
        );
        return Table.WithNote("health", rows, counts);
    }

    public static Markup? Progress(ClusterAnalysis analysis) =>
        DiskReports.Progress(analysis) is { Rows.IsEmpty: false } table
            ? Tag.Keyed("progress", Table.Render(UiMessages.DisksToRepairOrDrop, table))
            : null;

    public static Markup? ReadOnly(ClusterSnapshot snapshot) =>
        snapshot.ReadOnlyDisks.Count() is > 0 and var count
            ? Tag.Keyed(
                "read-only",
                Table.Render(UiMessages.ReadOnlyDisks(HtmlText.Count<int>(count)), DiskReports.ReadOnly(snapshot))
            )
            : null;

    public static Markup? NotNormal(ClusterSnapshot snapshot)
    {
        var disks = snapshot.Disks;
        if (snapshot.ToWallClock(disks.ReadAt) is not { } read)
        {
            return HtmlText.Note(UiMessages.DiskStatesUnknown, "list");
        }
        if (disks.Disks.IsEmpty)
        {
            return snapshot.ReadOnlyDisks.Any()
                ? null
                : HtmlText.Note(UiMessages.AllDisksNormal(TimeText.Ago(read)), "list");
        }
        var caption = disks.Truncated
            ? UiMessages.FirstDisks(HtmlText.Count(disks.Disks.Length))
            : UiMessages.DisksThatAreNotNormal;
        return Table.WithNote(
            "list",
            Table.Render(caption, DiskReports.NotNormal(snapshot)),
            UiMessages.Updated(TimeText.Ago(read))
        );
    }

    private static Markup ByIdc(DiskAnalysis analysis, string type, SpaceReading space)
    {
        if (space.Idcs.IsEmpty)
        {
            return HtmlText.Note(UiMessages.NoDiskRegistered(type), type);
        }
        Message?[] counts =
        [
            space.Nodes is { } nodes ? HtmlText.Counted(nodes, "node") : null,
            space.Disks is { } disks ? HtmlText.Counted(disks, "disk") : null,
        ];
        var known = counts.OfType<Message>().ToList();
        var title =
            known.Count > 0 ? UiMessages.NodesByIdc(type, known.Aggregate(Messages.List)) : UiMessages.ByIdc(type);

        IdcReserve? FindReserve(IdcDocument idc) =>
            type == ServiceRecord.Blobnode ? analysis.FindReserve(idc.Idc) : null;
        return new IdcsTemplate
        {
            NodeType = type,
            Caption = title,
            Rows = new NodeTypeDocument(analysis, type, space).Idcs.Select(idc =>
                (idc.Idc, Bars(idc), RenderAsText(idc, FindReserve(idc)))
            ),
        };
    }

    private static Markup? Bars(IdcDocument idc)
    {
        if (idc.Total is not ({ } total and > 0))
        {
            return null;
        }
        return Markup.Join([
            idc.Usable is { } usable
                ? Bar.Render("bar", (Share(usable), "data"), (Share(idc.Expired), "warn"))
                : Bar.Render("bar", (Share(idc.Available), "data")),
            .. OtherStates
                .Where(state => state.Count(idc) > 0)
                .Select(state => Bar.Render("bar thin", (Share(state.Count(idc)), state.Class))),
        ]);

        double Share(long? disks) => (double)(disks ?? 0) / total;
    }

    /// <summary>Renders the legend of an IDC's disk bars. Unknown counts are shown, and zero counts are
    /// omitted.</summary>
    private static Markup RenderAsText(IdcDocument idc, IdcReserve? reserve)
    {
        var usable = idc.Usable;
        var count = Tag.Plain("b", HtmlText.Count(usable ?? idc.Available));
        var state = Message.ForState(usable is null ? "available" : "usable");
        List<Markup> parts =
        [
            Markup.Join([Key("data"), UiMessages.InStateOf(count, state, HtmlText.Count(idc.Total))]),
            .. from other in OtherStates.Prepend(new("expired", idc => idc.Expired, "warn"))
            where other.Count(idc) is null or > 0
            let text = UiMessages.InState(HtmlText.Count(other.Count(idc)), Message.ForState(other.State))
            select Markup.Join([Key(other.Class), text]),
        ];
        if (reserve is { Usable: var free, Used: var used })
        {
            var chunks = long.CreateSaturating((Int128)free + used);
            parts.Add(UiMessages.ChunksFree(HtmlText.Count(free), HtmlText.Count(chunks)));
        }
        return Markup.Join(parts.Select((part, i) => Tag.Plain("span", part, i < parts.Count - 1 ? ", " : "")));
    }

    private static Markup Key(string className) =>
        Tag.Create("i", [("class", $"key {className}"), ("aria-hidden", "true")]);
}
