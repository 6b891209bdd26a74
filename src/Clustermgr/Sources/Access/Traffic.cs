namespace Clustermgr.Sources.Access;

/// <summary>The requests of clients in a period.</summary>
/// <param name="CutShort">Reads that ended early, and are not counted in <paramref name="Reads"/>. A canceled download,
/// a deleted blob and an unreadable one look the same.</param>
public readonly record struct Traffic(RequestCount Writes, RequestCount Reads, long CutShort)
{
    /// <summary>The reads, with those that were cut short as successes.</summary>
    public RequestCount AnsweredReads => Reads.Add(new RequestCount(CutShort, 0));

    public static Traffic Sum(IEnumerable<Traffic> parts) =>
        parts.Aggregate(default(Traffic), (sum, part) => sum.Add(part));

    public Traffic Add(Traffic other) =>
        new(Writes.Add(other.Writes), Reads.Add(other.Reads), CutShort + other.CutShort);
}
