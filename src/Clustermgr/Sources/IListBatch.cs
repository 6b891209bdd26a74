namespace Clustermgr.Sources;

public interface IListBatch
{
    /// <summary>An empty batch ends the list, whatever its marker.</summary>
    bool IsEmpty { get; }

    ulong Marker { get; }
}
