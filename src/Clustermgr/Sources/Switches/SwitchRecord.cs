using Clustermgr.Configuration;

namespace Clustermgr.Sources.Switches;

/// <param name="Reading">The latest response; null before the first and once it is stale.</param>
/// <param name="ReadAt">When the value was last confirmed, by a read or by a scheduler that runs the task.</param>
/// <param name="Expected">The state that the operator expects; null if none is configured.</param>
public sealed record SwitchRecord(string Key, SwitchReading? Reading, DateTimeOffset? ReadAt, bool? Expected)
    : ISourceRecord
{
    public SwitchState State => TaskSwitches.GetState(Key, Reading);

    /// <summary>When the switch was last read from clustermgr; null until the first read after a start or
    /// reload.</summary>
    public DateTimeOffset? AnsweredAt { get; init; }

    /// <summary>The read time shown to users. An unset key is assumed unchanged for an hour, so the time of its last
    /// real read is shown.</summary>
    public DateTimeOffset? KnownAt => Reading is { Raw: null } ? AnsweredAt : ReadAt;

    /// <summary>The latest response, even if stale. Changes are detected by comparing with it.</summary>
    public SwitchReading? LastKnown { get; init; }

    /// <summary>When the value of <see cref="LastKnown"/> was first seen.</summary>
    public DateTimeOffset? Since { get; init; }

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot)
    {
        // One more interval lets a sidecar's series outlast an outage of a minute, and the election after it.
        var interval = snapshot.Settings.TaskInterval;
        var grace = snapshot is { Settings.Role: SidecarWithPeers, LinearizableReadUp: false } ? interval : default;
        return snapshot.UpdateSwitches(
            entry => snapshot.IsStale(entry.ReadAt + grace, interval),
            entry => entry with { Reading = null, ReadAt = null }
        );
    }

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) =>
        snapshot with
        {
            Switches =
            [
                .. snapshot.Switches.Zip(initial.Switches, (entry, anew) =>
                    entry with
                    {
                        Expected = anew.Expected,
                        AnsweredAt = null,
                    }
                ),
            ],
        };
}
