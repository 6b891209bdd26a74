using Clustermgr.Sources.Services;

namespace Clustermgr.Analysis.Volumes;

/// <summary>A group of volumes that have lost the same number of units, assuming the worst case.</summary>
/// <param name="BestLeft">The number of units that the volumes can still lose in the best case.</param>
public sealed record VolumeLoss(CodeMode Mode, int Lost, long Volumes, int BestLeft)
{
    public int Left => Mode.DataLeft(Lost);

    /// <summary>Whether the loss is only a worst-case bound, because a code mode or an IDC's units are
    /// unread.</summary>
    public bool IsWorstCase => BestLeft > Left;
}
