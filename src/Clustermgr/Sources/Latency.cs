using System.Numerics;

namespace Clustermgr.Sources;

/// <summary>Whether a process answers slowly: from three slow answers among the last eight, until five in a row are
/// fast.</summary>
/// <param name="Recent">One bit per answer, the newest lowest; 1 for a slow one.</param>
public readonly record struct Latency(byte Recent, bool IsSlow)
{
    public static readonly TimeSpan SlowAbove = TimeSpan.FromSeconds(1);

    /// <param name="wasLate">Whether the exporter's own timers ran late meanwhile: a slow response proves nothing
    /// then.</param>
    public Latency Add(TimeSpan took, bool wasLate = false)
    {
        if (wasLate && took > SlowAbove)
        {
            return this;
        }
        var recent = (byte)((Recent << 1) | (took > SlowAbove ? 1 : 0));
        return (recent & 0b11111) == 0 && IsSlow ? default : new(recent, IsSlow || BitOperations.PopCount(recent) >= 3);
    }
}
