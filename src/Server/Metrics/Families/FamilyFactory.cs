using Clustermgr.Analysis;
using Clustermgr.Sources.Stat;

namespace ClustermgrExporter.Metrics.Families;

/// <summary>Builds the metric families of a cluster. <c>help</c> is the HELP line. <c>notes</c> goes into
/// docs/metrics.md, and states the source of the value and when the series is absent.</summary>
internal static class FamilyFactory
{
    private const string NoOwnAnswer = "Absent before the member's first answer, and when its last answer is stale.";

    /// <param name="labels">The label names that follow "cluster", separated by spaces.</param>
    public static FamilyRenderer<ClusterAnalysis> Lines(
        string name,
        string labels,
        string help,
        string notes,
        Action<LineWriter, ClusterAnalysis> write
    ) => new(new Family(name, $"cluster {labels}", help, notes), write);

    public static FamilyRenderer<ClusterAnalysis> Each<T>(
        string name,
        string labels,
        string help,
        string notes,
        Func<ClusterAnalysis, IEnumerable<T>> rows,
        Action<LineWriter, ClusterAnalysis, T> write
    ) => Lines(name, labels, help, notes, (lines, analysis) =>
        {
            foreach (var row in rows(analysis))
            {
                write(lines, analysis, row);
            }
        });

    public static FamilyRenderer<ClusterAnalysis> Each<T>(
        string name,
        string labels,
        string help,
        string notes,
        Func<ClusterAnalysis, IEnumerable<T>> rows,
        Action<LineWriter, T> write
    ) => Each(name, labels, help, notes, rows, (lines, _, row) => write(lines, row));

    public static FamilyRenderer<ClusterAnalysis> PerCluster(
        string name,
        string help,
        string notes,
        Func<ClusterAnalysis, SampleValue> value
    ) => Lines(name, "", help, notes, (lines, analysis) => lines.Add(value(analysis)));

    public static FamilyRenderer<ClusterAnalysis> PerMember(
        string name,
        string help,
        string notes,
        Func<MemberRecord, SampleValue> value
    ) =>
        Each(
            name,
            "member",
            help,
            notes,
            analysis => analysis.Snapshot.Members,
            (lines, member) => lines.Add(value(member), member.Name)
        );

    public static FamilyRenderer<ClusterAnalysis> PerStat(
        string name,
        string help,
        string notes,
        Func<StatReading, SampleValue> value
    ) => EachStat(name, "member", help, notes, (lines, member, stat) => lines.Add(value(stat), member));

    /// <summary>Creates a family with samples for each member that answered /stat itself, without forwarding.</summary>
    public static FamilyRenderer<ClusterAnalysis> EachStat(
        string name,
        string labels,
        string help,
        string notes,
        Action<LineWriter, string, StatReading> write
    ) => Lines(name, labels, help, $"{notes} {NoOwnAnswer}", (lines, analysis) =>
        {
            foreach (var member in analysis.Snapshot.Members)
            {
                if (member.Reading is { } stat)
                {
                    write(lines, member.Name, stat);
                }
            }
        });
}
