using static ClustermgrSimulator.ServerVersion;

namespace ClustermgrSimulator;

/// <summary>The simulated versions of CubeFS, in the order in which they gained their behavior.</summary>
public enum ServerVersion
{
    V32,
    V33,

    /// <summary>v3.5.0, which cubefs-helm installs.</summary>
    V350,

    /// <summary>v3.5.1 to v3.5.3.</summary>
    V35,

    /// <summary>v3.6.0, whose blobstore is the master branch of August 2025.</summary>
    V36,

    /// <summary>The master branch of December 2025.</summary>
    Master2025,
    MasterJune2026,

    /// <summary>The master branch of December 2026.</summary>
    Master,
}

/// <summary>The table of all differences between versions. Each row has the first and the last version that behave
/// that way.</summary>
internal sealed record Difference(ServerVersion First = V32, ServerVersion Last = Master)
{
    // Members
    public static readonly Difference SmallVolumeBatches = new(Last: V32);
    public static readonly Difference EmptySwitchOnError = new(Last: V32);
    public static readonly Difference ApplyQueue = new(V33);
    public static readonly Difference DiskSets = new(V33);
    public static readonly Difference NullDiskLists = new(V350);
    public static readonly Difference ReadonlySpace = new(V35);
    public static readonly Difference UncountedRetiredDisks = new(V35, V35);
    public static readonly Difference SnakeCase = new(V36);
    public static readonly Difference Shardnodes = new(V36);
    public static readonly Difference OversoldChunks = new(V36);
    public static readonly Difference ReservedSpace = new(Master2025);
    public static readonly Difference ShardnodeDeletions = new(Master2025);
    public static readonly Difference Workers = new(Master2025);
    public static readonly Difference ProtobufVolumes = new(MasterJune2026);
    public static readonly Difference WritableVolumeSpace = new(MasterJune2026);
    public static readonly Difference FreeChunksOfNormalDisksOnly = new(MasterJune2026);
    public static readonly Difference ReadOnlyKey = new(MasterJune2026);

    // Schedulers
    public static readonly Difference OldLeaderPath = new(Last: V32);
    public static readonly Difference TasksAtTopLevel = new(Last: V35);
    public static readonly Difference FollowerReportsNulls = new(V36, V36);

    // Blobnodes
    public static readonly Difference ShardApiWithoutVerb = new(Last: V33);
    public static readonly Difference DiskMetrics = new(V350);
    public static readonly Difference EndlessMetadataWait = new(V350, V36);
    public static readonly Difference SeriesPerBadShard = new(V350, V36);
    public static readonly Difference BytesByIoType = new(V36);
    public static readonly Difference WritesHaveOwnIoType = new(Master2025);
    public static readonly Difference InspectionProgress = new(Master2025, MasterJune2026);
    public static readonly Difference StoredBadShards = new(Master);
    public static readonly Difference HeldBackDisks = new(Master);

    // Access services
    public static readonly Difference LimiterAnswers552 = new(Last: V350);
    public static readonly Difference TimeOnBlobnodes = new(V36);
    public static readonly Difference HungKafkaFailsWrites = new(Master);
}
