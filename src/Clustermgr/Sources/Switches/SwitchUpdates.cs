namespace Clustermgr.Sources.Switches;

public static class SwitchUpdates
{
    public static ClusterSnapshot Apply(
        this ClusterSnapshot before,
        string key,
        SwitchReading reading,
        DateTimeOffset at
    )
    {
        var index = TaskSwitches.Keys.IndexOf(key);
        return before with
        {
            Switches = before.Switches.SetItem(
                index,
                before.Switches[index] with
                {
                    Reading = reading,
                    ReadAt = at,
                    AnsweredAt = at,
                    LastKnown = reading,
                    Since = before.Switches[index].LastKnown == reading ? before.Switches[index].Since : at,
                }
            ),
        };
    }

    /// <summary>Records the end of a round of switch reads. If the round reached a quorum, unset keys that were skipped
    /// are refreshed as still unset.</summary>
    /// <param name="reachedQuorum">Null if the reads were inconclusive.</param>
    public static ClusterSnapshot ApplyQuorum(this ClusterSnapshot before, bool? reachedQuorum) =>
        before with
        {
            Switches =
            [
                .. before.Switches.Select(entry =>
                    reachedQuorum is true && TaskSwitches.IsKnownUnset(entry, before.Scheduler, before.At)
                        ? entry with
                        {
                            Reading = entry.LastKnown,
                            ReadAt = before.At,
                        }
                        : entry
                ),
            ],
            LinearizableReadUp = reachedQuorum,
            LinearizableReadAt = before.At,
            SwitchesAttempted = true,
        };

    /// <summary>Marks switches as fresh if the scheduler reports them as enabled. This requires a quorum, because
    /// without one the scheduler repeats old values. A switch whose direct read is overdue is refreshed only for a
    /// limited time.</summary>
    internal static ClusterSnapshot RefreshConfirmedSwitches(this ClusterSnapshot snapshot)
    {
        var scheduler = snapshot.Scheduler;
        var confirmedAt = snapshot.Scheduler.ReadAt;
        var answeredFrom =
            confirmedAt - TaskSwitches.RereadAfter - (snapshot.Settings.StaleAfter * snapshot.Settings.TaskInterval);
        return snapshot with
        {
            Switches =
            [
                .. snapshot.Switches.Select(entry =>
                    snapshot.LinearizableReadUp is true
                    && entry.ReadAt < confirmedAt
                    && entry.AnsweredAt >= answeredFrom
                    && TaskSwitches.IsConfirmedBy(entry, scheduler)
                        ? entry with
                        {
                            ReadAt = confirmedAt,
                        }
                        : entry
                ),
            ],
        };
    }
}
