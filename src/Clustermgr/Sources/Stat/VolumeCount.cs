namespace Clustermgr.Sources.Stat;

/// <summary>The number of volumes that a member knew at one position of the log.</summary>
/// <param name="Gained">How many volumes are new since the member's previous poll.</param>
/// <param name="GainedSince">The applied index in that poll; 0 if there was none.</param>
public sealed record VolumeCount(DateTimeOffset RequestedAt, ulong Applied, long Total, long Gained, ulong GainedSince)
{
    internal static VolumeCount? From(StatReading reading, DateTimeOffset requestedAt, VolumeCount? previous) =>
        reading is { Volumes.Total: { } total, Raft.Applied: { } applied }
            ? new(requestedAt, applied, total, Math.Max(0, total - previous?.Total ?? 0), previous?.Applied ?? 0)
            : null;

    /// <summary>Whether this count has more volumes than the other, and its longer log cannot explain them.</summary>
    internal bool Exceeds(VolumeCount other)
    {
        // Each new volume takes at least one log entry.
        var entries = Applied > other.Applied ? (long)Math.Min(Applied - other.Applied, long.MaxValue) : 0;
        return Total - other.Total > (other.Applied >= GainedSince ? Math.Min(entries, Gained) : entries);
    }
}
