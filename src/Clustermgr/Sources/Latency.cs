using System.Numerics;

namespace Clustermgr.Sources;

/// <summary>Whether a process answers slowly: from three slow answers among the last eight, until five in a row are
/// fast.</summary>
/// <param name="Recent">One bit per answer, the newest lowest; 1 for a slow one.</param>
public readonly record struct Latency(byte Recent, bool IsSlow)
{
    public static readonly TimeSpan SlowAbove = TimeSpan.FromSeconds(1);

    public Latency Add(TimeSpan took)
    {
        var recent = (byte)((Recent << 1) | (took > SlowAbove ? 1 : 0));
        return (recent & 0b11111) == 0 && IsSlow ? default : new(recent, IsSlow || BitOperations.PopCount(recent) >= 3);
    }
}
