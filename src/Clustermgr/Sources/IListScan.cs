using Clustermgr.Sources.Stat;

namespace Clustermgr.Sources;

public interface IListScan<in TBatch, out TScan>
{
    /// <summary>A list is complete once it has this fraction of the leader's count, since rows change during a
    /// scan.</summary>
    const double MinShareOfTotal = 0.9;

    DateTimeOffset At { get; }

    /// <summary>False when the result is larger than any real cluster.</summary>
    bool IsWithinLimits { get; }

    TScan Add(TBatch batch, DateTimeOffset at);

    TScan Complete(DateTimeOffset at);

    /// <summary>False if the leader counts clearly more rows than were listed, so an empty batch came too
    /// early.</summary>
    bool IsComplete(StatReading? leader);
}
