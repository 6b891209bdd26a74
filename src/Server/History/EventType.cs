namespace ClustermgrExporter.History;

/// <summary>What an event is about, which decides how long it is kept.</summary>
/// <param name="kind">The coarser name that the API shows, and that changes.json stores.</param>
/// <param name="isStored">True for a change, which is kept for 30 days and across restarts. Of the other events, only
/// the newest of this process are kept.</param>
internal sealed class EventType(string kind, bool isStored)
{
    /// <summary>The first sight of something, or a detail of it, is no change.</summary>
    public static readonly EventType LeaderSeen = new("leader", isStored: false),
        MemberSeen = new("member", isStored: false),
        DiskSeen = new("disk", isStored: false),
        SwitchSeen = new("switch", isStored: false);

    /// <summary>The incidents keep what follows from these.</summary>
    public static readonly EventType Quorum = new("quorum", isStored: false),
        DiskHealth = new("disk", isStored: false),
        Clients = new("clients", isStored: false),
        Alert = new("finding", isStored: false);

    public static readonly EventType LeaderChanged = new("leader", isStored: true),
        MemberChanged = new("member", isStored: true),
        DiskChanged = new("disk", isStored: true),
        SwitchChanged = new("switch", isStored: true),
        Restart = new("process", isStored: true),
        Reload = new("exporter", isStored: true);

    /// <summary>The end of a time that the exporter has not seen, such as its own start.</summary>
    public static readonly EventType Gap = new("exporter", isStored: true);

    private static readonly EventType[] Changes =
    [
        LeaderChanged,
        MemberChanged,
        DiskChanged,
        SwitchChanged,
        Restart,
        Reload,
    ];

    public string Kind => kind;

    public bool IsStored => isStored;

    /// <summary>A kind that a later release has stored is kept as it is.</summary>
    public static EventType Of(StoredChange change) =>
        change.Kind == Gap.Kind && change.After is not null
            ? Gap
            : Array.Find(Changes, type => type.Kind == change.Kind) ?? new(change.Kind, isStored: true);
}
