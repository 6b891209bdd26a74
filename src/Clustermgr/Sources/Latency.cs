using System.Numerics;

namespace Clustermgr.Sources;

/// <summary>Tracks whether a server is slow. Three slow responses among the last eight set the state, and five
/// consecutive fast ones clear it.</summary>
/// <param name="Recent">One bit per response, 1 if slow. The lowest bit is the newest.</param>
public readonly record struct Latency(byte Recent, bool IsSlow)
{
    public static readonly TimeSpan SlowAbove = TimeSpan.FromSeconds(1);

    /// <summary>Whether any of the last four responses was slow.</summary>
    public bool IsUnsteady => (Recent & 0b1111) != 0;

    /// <param name="wasLate">True if the exporter itself was stalled, in which case a slow response is ignored.</param>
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
