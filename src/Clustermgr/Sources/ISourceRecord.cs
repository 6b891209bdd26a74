namespace Clustermgr.Sources;

/// <summary>A record in <see cref="ClusterSnapshot"/> that a source fills. Each method returns the snapshot itself if
/// it has nothing to change.</summary>
internal interface ISourceRecord
{
    /// <summary>Drops the values that were not read again in time: see
    /// <see cref="ClusterSnapshot.IsStale"/>.</summary>
    static abstract ClusterSnapshot DropStale(ClusterSnapshot snapshot);

    /// <summary>Adapts the record to a new configuration.</summary>
    /// <param name="snapshot">The last snapshot, which already has the new settings.</param>
    /// <param name="initial">An empty snapshot of the new configuration.</param>
    static abstract ClusterSnapshot CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial);
}

/// <summary>The two methods of one <see cref="ISourceRecord"/>, so that a list can hold them.</summary>
internal sealed record RecordUpdates(
    Func<ClusterSnapshot, ClusterSnapshot> DropStale,
    Func<ClusterSnapshot, ClusterSnapshot, ClusterSnapshot> CarryOver
)
{
    public static RecordUpdates Of<TRecord>()
        where TRecord : ISourceRecord => new(TRecord.DropStale, TRecord.CarryOver);
}
