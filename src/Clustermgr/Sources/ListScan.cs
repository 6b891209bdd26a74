namespace Clustermgr.Sources;

public interface IListBatch
{
    /// <summary>The last batch is empty, whatever its marker.</summary>
    bool IsEmpty { get; }

    /// <summary>Where the next batch starts.</summary>
    ulong Marker { get; }
}

/// <summary>The accumulated result of all batches of a list.</summary>
public interface IListScan<in TBatch, out TScan>
{
    /// <summary>Share of the leader's count from which a list counts as complete: rows come and go while they are
    /// listed.</summary>
    const double MinShareOfTotal = 0.9;

    DateTimeOffset At { get; }

    /// <summary>False when the result is larger than any real cluster.</summary>
    bool IsWithinLimits { get; }

    TScan Add(TBatch batch, DateTimeOffset at);

    TScan Complete(DateTimeOffset at);

    /// <summary>False when the leader counts more rows than were listed: then the empty batch is not the end of this
    /// list.</summary>
    bool IsComplete(StatReading? leader);
}
