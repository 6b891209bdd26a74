namespace Clustermgr.Sources.Switches;

/// <summary>The switches of the background tasks. Their reads are the probe of the quorum: while it is in doubt they
/// run at every tick.</summary>
internal sealed class SwitchSource : Source
{
    public override IEnumerable<RepeatedRead> GetReads(ClusterCollector cluster, ExporterConfig config) =>
        [
            new(
                config.TaskInterval,
                cluster.Switches.CollectAsync,
                (isAsked, _) => IsQuorumInDoubt(cluster.State.Analysis) || !isAsked || cluster.Switches.HasUnconfirmed
            ),
        ];

    public override Task ReadOnceAsync(ClusterCollector cluster, CancellationToken ct) =>
        cluster.Switches.CollectAsync(ct);

    internal override ClusterSnapshot DropStale(ClusterSnapshot snapshot)
    {
        var from = snapshot.At - (snapshot.Settings.StaleAfter * snapshot.Settings.TaskInterval);
        if (!snapshot.Switches.Any(entry => entry.ReadAt < from))
        {
            return snapshot;
        }
        return snapshot with
        {
            Switches =
            [
                .. snapshot.Switches.Select(entry =>
                    entry.ReadAt < from ? entry with { Reading = null, ReadAt = null } : entry
                ),
            ],
        };
    }

    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        known with
        {
            Switches =
            [
                .. known.Switches.Zip(
                    initial.Switches,
                    (entry, anew) => entry with { Expected = anew.Expected, AnsweredAt = null }
                ),
            ],
        };
}
