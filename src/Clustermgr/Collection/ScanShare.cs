namespace Clustermgr.Collection;

/// <summary>The fractions of a member's time that a scan may use (its duty cycle).</summary>
public static class ScanShare
{
    public const double Background = 0.02;

    /// <summary>For scans that a user waits for, and during incidents.</summary>
    public const double Interactive = 0.2;

    /// <summary>No pauses between batches: for short lists that a user waits for.</summary>
    public const double Urgent = 1;

    public static TimeSpan GetPause(TimeSpan took, double share) => took * ((1 / share) - 1);
}
