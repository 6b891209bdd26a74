using Clustermgr.Client;

namespace Clustermgr.Sources.Switches;

public static class SwitchUpdates
{
    extension(ClusterSnapshot before)
    {
        public ClusterSnapshot Apply(string key, SwitchReading reading, DateTimeOffset at) =>
            before.UpdateSwitches(
                entry => entry.Key == key,
                entry =>
                    entry with
                    {
                        Reading = reading,
                        ReadAt = at,
                        AnsweredAt = at,
                        LastKnown = reading,
                        Since = entry.LastKnown == reading ? entry.Since : at,
                    }
            );

        /// <summary>Records the end of a round of switch reads. If the round reached a quorum, unset keys that were
        /// skipped are refreshed as still unset.</summary>
        /// <param name="reachedQuorum">Null if the reads were inconclusive.</param>
        public ClusterSnapshot ApplyQuorum(bool? reachedQuorum) =>
            before
                .UpdateSwitches(
                    entry => reachedQuorum is true && TaskSwitches.IsKnownUnset(entry, before.Scheduler, before.At),
                    entry => entry with { Reading = entry.LastKnown, ReadAt = before.At }
                )
                .NoteRound(Endpoint.Config) with
            {
                LinearizableReadUp = reachedQuorum,
                LinearizableReadAt = before.At,
            };

        internal ClusterSnapshot UpdateSwitches(
            Func<SwitchRecord, bool> when,
            Func<SwitchRecord, SwitchRecord> update
        ) =>
            before.Switches.Any(when)
                ? before with
                {
                    Switches = [.. before.Switches.Select(entry => when(entry) ? update(entry) : entry)],
                }
                : before;
    }

    extension(ClusterSnapshot snapshot)
    {
        /// <summary>Marks switches as fresh if the scheduler reports them as enabled. This requires a quorum, because
        /// without one the scheduler repeats old values. A switch whose direct read is overdue is refreshed only for a
        /// limited time.</summary>
        internal ClusterSnapshot RefreshConfirmedSwitches()
        {
            var confirmedAt = snapshot.Scheduler.ReadAt;
            var answeredFrom =
                confirmedAt
                - TaskSwitches.RereadAfter
                - (snapshot.Settings.StaleAfter * snapshot.Settings.TaskInterval);
            return snapshot.UpdateSwitches(
                entry =>
                    snapshot.LinearizableReadUp is true
                    && entry.ReadAt < confirmedAt
                    && entry.AnsweredAt >= answeredFrom
                    && TaskSwitches.IsConfirmedBy(entry, snapshot.Scheduler),
                entry => entry with { ReadAt = confirmedAt }
            );
        }
    }
}
