namespace Clustermgr.Sources.Disks;

/// <summary>Those that are not normal come worst first, because the row limit cuts from the end.</summary>
public enum DiskState
{
    Broken,
    Repairing,
    Dropping,
    Repaired,
    Dropped,
    Normal,
    Readonly,
}

public static class DiskStates
{
    /// <summary>The states that have a list of their own: together, the disks that are not normal.</summary>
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
        /// <summary>As in series, the API and text.</summary>
        public string Name => LabelNames.ToLabel(state);
    }
}
