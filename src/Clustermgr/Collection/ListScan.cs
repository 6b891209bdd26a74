namespace Clustermgr.Collection;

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
    bool IsComplete(ClusterAnalysis analysis);
}

/// <summary>Shares of a member's time that a scan may use.</summary>
public static class ScanShare
{
    /// <summary>In the background.</summary>
    public const double Gentle = 0.02;

    /// <summary>While a person waits, or during an incident.</summary>
    public const double Patient = 0.2;

    /// <summary>Without pauses: a short list that a person waits for.</summary>
    public const double Urgent = 1;

    public static TimeSpan GetPause(TimeSpan took, double share) => took * ((1 / share) - 1);
}
