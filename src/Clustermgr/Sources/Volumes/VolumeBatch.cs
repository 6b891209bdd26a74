namespace Clustermgr.Sources.Volumes;

/// <param name="Bytes">The size of the response body.</param>
public sealed record VolumeBatch(ImmutableArray<VolumeRow> Volumes, ulong Marker, int Bytes) : IListBatch
{
    public bool IsEmpty => Volumes.IsEmpty;

    public static readonly VolumeBatch Empty = new([], 0, 0);
}
