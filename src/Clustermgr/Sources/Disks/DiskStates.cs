using Clustermgr.Formatting;

namespace Clustermgr.Sources.Disks;

public static class DiskStates
{
    /// <summary>The states other than normal and read-only. Each is read with a separate list request.</summary>
    public static readonly ImmutableArray<DiskState> Listed =
    [
        DiskState.Broken,
        DiskState.Repairing,
        DiskState.Dropping,
        DiskState.Repaired,
        DiskState.Dropped,
    ];

    extension(DiskState state)
    {
        /// <summary>The state's name in metrics, the API and messages.</summary>
        public string Name => LabelNames.ToLabel(state);
    }
}
