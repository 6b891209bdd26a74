using Clustermgr.Formatting;
using Clustermgr.Sources;

namespace ClustermgrExporter.History;

/// <summary>What was not seen during a gap.</summary>
internal enum GapKind
{
    /// <summary>Anything: the exporter was stopped or frozen.</summary>
    Exporter,

    /// <summary>The cluster was not in the configuration.</summary>
    Cluster,
    Members,
    Disks,
}

/// <summary>Tells when reads have failed for so long that changes may have been missed.</summary>
internal static class GapRules
{
    private static readonly TimeSpan MinLength = TimeSpan.FromMinutes(2);

    /// <summary>The subject of the event that ends a gap.</summary>
    public static string ToSubject(GapKind kind) => kind == GapKind.Exporter ? "" : LabelNames.ToLabel(kind);

    public static GapKind FromSubject(string subject) =>
        Enum.GetValues<GapKind>().FirstOrDefault(kind => ToSubject(kind) == subject);

    /// <summary>Returns the wall-clock time of the last good read, once the reads after it have failed for two minutes.
    /// One failure says nothing of that, however long the interval is.</summary>
    public static DateTimeOffset? FindBegin(GapKind kind, ClusterSnapshot snapshot)
    {
        var members = snapshot.Members;
        return kind switch
        {
            GapKind.Disks when snapshot.Disks.UnreadFor >= MinLength => OrStart(snapshot.Disks.ListedAt),
            GapKind.Members
                when members.All(member => member.ConsecutiveFailures > 1)
                    && snapshot.At - members.Max(member => member.Since) >= MinLength => OrStart(
                members.Max(member => member.LastAnswer)
            ),
            _ => null,
        };

        DateTimeOffset OrStart(DateTimeOffset? readAt) => snapshot.ToWallClock(readAt ?? snapshot.BeganAt);
    }

    public static bool IsOver(GapKind kind, ClusterSnapshot snapshot) =>
        kind switch
        {
            GapKind.Disks => snapshot.Disks is { ListedAt: not null, UnreadSince: null },
            GapKind.Members => snapshot.Members.Any(member => member.Up),
            _ => true,
        };
}
