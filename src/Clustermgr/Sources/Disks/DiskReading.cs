namespace Clustermgr.Sources.Disks;

/// <summary>One row of /disk/list or /disk/droppinglist.</summary>
public sealed record DiskReading(ulong Id, string Host, string Path, string Idc, string Rack, bool Readonly)
{
    /// <summary>Null if chunk counts were not parsed; the same applies to the other counts and sizes.</summary>
    public long? FreeChunks { get; init; }

    /// <summary>Free chunks including chunk_oversold_ratio. Reported since CubeFS v3.6.0.</summary>
    public long? OversoldFreeChunks { get; init; }

    /// <summary>Chunks that can take a unit. clustermgr places units by the larger of the two free counts.</summary>
    public long? UsableChunks =>
        Readonly ? 0
        : OversoldFreeChunks > FreeChunks ? OversoldFreeChunks
        : FreeChunks;

    public long? UsedChunks { get; init; }

    /// <summary>Size and Used are in bytes.</summary>
    public long? Size { get; init; }

    public long? Used { get; init; }

    internal DateTimeOffset? CreatedAt { get; init; }

    /// <summary>When the disk's status last changed; null if the version does not record that.</summary>
    internal DateTimeOffset? ChangedAt { get; init; }

    /// <summary>The host and port of the blobnode, without the scheme.</summary>
    public string HostName => Host.Split("://")[^1];
}
