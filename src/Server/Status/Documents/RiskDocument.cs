using Clustermgr.Analysis.Volumes;

namespace ClustermgrExporter.Status.Documents;

/// <summary>How close volumes are to data loss because of unavailable disks.</summary>
internal sealed class RiskDocument(VolumeRisk risk)
{
    /// <summary>Why the risk cannot be determined; empty if it is known.</summary>
    public string Unknown => $"{risk.UnknownReason}";

    public int UnavailableDisks => risk.Disks.Count;

    /// <summary>How many more units the worst volume can lose; null if no volume is known to have lost a
    /// unit.</summary>
    public int? UnitsLeft => risk.Worst?.Left;

    public long Volumes => risk.Worst?.Volumes ?? 0;
    public bool Bound => risk.IsBound;
}
