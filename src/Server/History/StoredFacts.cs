using Clustermgr.Formatting;
using Clustermgr.Sources.Switches;

namespace ClustermgrExporter.History;

/// <summary>The <see cref="ClusterFacts"/> of one cluster, in the form of changes.json.</summary>
/// <param name="Values">The state of each switch, and the three facts named below.</param>
/// <param name="Gaps">By the subject of their event; null if there is none.</param>
internal sealed record StoredFacts(
    string Cluster,
    DateTimeOffset Since,
    Dictionary<string, string> Values,
    DateTimeOffset? DroppedUntil = null,
    Dictionary<string, DateTimeOffset>? Gaps = null
)
{
    private const string Leader = "leader",
        Members = "members",
        FailedDisks = "failed disks";

    public static StoredFacts From(string cluster, DateTimeOffset since, ClusterLog log)
    {
        var facts = log.Facts;
        (string Key, string? Value)[] values =
        [
            .. facts.Switches.Select(entry => (entry.Key, LabelNames.ToLabel(entry.Value))),
            (Leader, facts.Leader?.ToString(CultureInfo.InvariantCulture)),
            (Members, facts.Members.IsEmpty ? null : string.Join(", ", facts.Members)),
            (FailedDisks, facts.FailedDisks is { } ids ? string.Join(' ', ids) : null),
        ];
        return new(
            cluster,
            since,
            values.Where(fact => fact.Value is not null).ToDictionary(fact => fact.Key, fact => fact.Value!),
            log.DroppedUntil,
            facts.Gaps.IsEmpty ? null : facts.Gaps.ToDictionary(gap => GapRules.ToSubject(gap.Key), gap => gap.Value)
        );
    }

    public ClusterFacts ToFacts() =>
        new()
        {
            Switches = (
                from key in TaskSwitches.Keys
                from state in Enum.GetValues<SwitchState>()
                where LabelNames.ToLabel(state) == Values.GetValueOrDefault(key)
                select KeyValuePair.Create(key, state)
            ).ToImmutableDictionary(),
            Leader = ParseId(Values.GetValueOrDefault(Leader)),
            Members =
            [
                .. from node in Values.GetValueOrDefault(Members, "").Split(", ")
                let words = node.Split(' ')
                let id = ParseId(words[0])
                where id is not null
                select new RaftNode(id.Value, IsLearner: words.Length > 1),
            ],
            FailedDisks = Values
                .GetValueOrDefault(FailedDisks)
                ?.Split(' ')
                .Select(ParseId)
                .OfType<ulong>()
                .ToImmutableSortedSet(),
            Gaps = (Gaps ?? [])
                .DistinctBy(gap => GapRules.FromSubject(gap.Key))
                .ToImmutableDictionary(gap => GapRules.FromSubject(gap.Key), gap => gap.Value),
        };

    private static ulong? ParseId(string? text) =>
        ulong.TryParse(text, CultureInfo.InvariantCulture, out var id) ? id : null;
}
