namespace Clustermgr.Sources.Stat;

/// <summary>A run of consecutive responses in which one leader reports a peer as inactive.</summary>
/// <param name="Before">Whether the peer was active before the run; null if unknown.</param>
public readonly record struct Inactivity(DateTimeOffset Since, DateTimeOffset Latest, int Readings, bool? Before)
{
    /// <summary>False once the run is long enough to count; until then, the peer's previous state.</summary>
    public bool? IsActive =>
        Readings >= Thresholds.InactiveReadings && Latest - Since >= Thresholds.InactiveAfter ? false : Before;
}
