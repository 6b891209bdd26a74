using Clustermgr.Sources;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>The facts that were not read since a gap. If one then differs, nobody knows when it changed.</summary>
internal sealed class Doubts
{
    /// <summary>The topics besides the switches, which have their keys.</summary>
    public const string Leader = "leader",
        Members = "members",
        Disks = "disks",
        NormalDisks = "normal disks";

    public static readonly Doubts None = new([]);

    private readonly ImmutableDictionary<string, (DateTimeOffset SeenAt, DateTimeOffset Until)> _open;

    private Doubts(ImmutableDictionary<string, (DateTimeOffset SeenAt, DateTimeOffset Until)> open) => _open = open;

    /// <param name="seenAt">The wall-clock time of the last observation before the gap.</param>
    /// <param name="until">Only a read after this monotonic time ends the doubt.</param>
    public Doubts Add(GapKind gap, DateTimeOffset seenAt, DateTimeOffset until)
    {
        string[] topics =
            gap == GapKind.Disks ? [Disks, NormalDisks] : [Leader, Members, Disks, NormalDisks, .. TaskSwitches.Keys];
        return new(
            _open.SetItems(
                from topic in topics
                let earliest = _open.TryGetValue(topic, out var doubt) && doubt.SeenAt < seenAt ? doubt.SeenAt : seenAt
                select KeyValuePair.Create(topic, (earliest, until))
            )
        );
    }

    public Doubts Next(ClusterSnapshot now)
    {
        var open = _open;
        foreach (var (topic, doubt) in _open)
        {
            open = FindLastRead(topic, now) > doubt.Until ? open.Remove(topic) : open;
        }
        return open == _open ? this : new(open);
    }

    /// <summary>Adds the uncertainty of its time to a change, if its topic is in doubt.</summary>
    public ClusterChange Qualify(string topic, ClusterChange change) =>
        change.Type.IsStored && _open.TryGetValue(topic, out var doubt)
            ? change with
            {
                After = doubt.SeenAt,
                Text = UiMessages.AtSomeTimeAfter(change.Text, IncidentMarkdown.FormatTime(doubt.SeenAt)),
            }
            : change;

    public bool Has(string topic) => _open.ContainsKey(topic);

    private static DateTimeOffset? FindLastRead(string topic, ClusterSnapshot now) =>
        topic switch
        {
            Leader => now.LastNamedLeader > 0 ? now.Members.Max(member => member.LastAnswer) : null,
            Members => now
                .Members.Where(member => member.Reading is { Raft.Peers.IsEmpty: false })
                .Max(member => member.LastAnswer),
            Disks => now.Disks.ListedAt,
            NormalDisks => now.LastHostChunks?.At,
            _ => now.Switches.FirstOrDefault(entry => entry.Key == topic)?.ReadAt,
        };
}
