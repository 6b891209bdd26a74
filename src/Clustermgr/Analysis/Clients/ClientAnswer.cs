namespace Clustermgr.Analysis.Clients;

public enum ClientCan
{
    Yes,

    /// <summary>It depends on the member that a client asks, on the client's IDC, or on the size of what it
    /// writes.</summary>
    Sometimes,

    No,
}

/// <summary>Whether clients can write to a cluster, or read from it: the one answer that page, API, commands,
/// conditions and metrics show.</summary>
/// <param name="Obstacle">The one to mend first; null if clients can, and will.</param>
/// <param name="Where">Members, IDCs or code modes; empty if it is all of them.</param>
public sealed record ClientAnswer(ClientCan Answer, WriteObstacle? Obstacle, ImmutableArray<string> Where)
{
    /// <summary>The last try of a canary, which proves it; null if it follows from figures.</summary>
    public CanaryAttempt? Tried { get; init; }

    /// <summary>When a canary last could; null without one, and if it never could.</summary>
    public DateTimeOffset? LastWorkedAt { get; init; }

    /// <summary>What a canary cannot use, with the error.</summary>
    public ImmutableArray<(string Name, string Error)> Failing { get; init; } = [];

    /// <summary>Whether it lasts, by the members' answers: a member that was hung for a moment turns clients away until
    /// it has read the disks again. Null if that is not known yet.</summary>
    public bool? IsLasting { get; init; } = false;

    /// <summary>yes, soon not, on and off, not in an IDC, not with a code mode, or no.</summary>
    public Message Word =>
        Answer switch
        {
            ClientCan.Yes when Obstacle is not null => Messages.SoonNot,
            ClientCan.Sometimes when Obstacle == WriteObstacle.Proxies => Messages.NotIn(JoinedWhere),
            ClientCan.Sometimes when Obstacle == WriteObstacle.CodeModes => Messages.NotWith(JoinedWhere),
            ClientCan.Sometimes when Obstacle == WriteObstacle.Canary && !Where.IsEmpty => Messages.NotThrough(
                JoinedWhere
            ),
            ClientCan.Yes => Messages.Yes,
            ClientCan.Sometimes => Messages.OnAndOff,
            ClientCan.No => Messages.No,
            _ => throw new ArgumentOutOfRangeException(nameof(Answer), Answer, null),
        };

    /// <summary>What a canary was answered; empty while it can write.</summary>
    private string Errors => string.Join("; ", Failing.Select(canary => $"{canary.Name} answers: {canary.Error}"));

    /// <summary>In words: the obstacle, or what a canary was answered if none is known. Empty while clients can write,
    /// and will.</summary>
    public Message Reason => Conclusion ?? Message.Verbatim(Errors);

    /// <summary>What follows from the members' answers.</summary>
    internal Message? Conclusion =>
        Obstacle switch
        {
            null or WriteObstacle.Canary => null,
            WriteObstacle.NoQuorum => Messages.NoQuorum,
            WriteObstacle.Hangs => Messages.HungMemberBlocks(JoinedWhere),
            WriteObstacle.Vanished => Messages.UnreachableMemberBlocks(JoinedWhere),
            WriteObstacle.CutOff => Messages.PartitionedFromMembers(JoinedWhere),
            WriteObstacle.Removed => Messages.RemovedProcessRuns(JoinedWhere),
            WriteObstacle.Hosts => Where.IsEmpty ? Messages.TooFewFreeHosts : Messages.TooFewLiveHosts(JoinedWhere),
            WriteObstacle.Returning => Messages.HostsCountedSoon,
            WriteObstacle.Space => Messages.DisksFull,
            WriteObstacle.ReadOnlyDisks => Messages.AllDisksReadOnly,
            WriteObstacle.NoVolume => Messages.NoWritableVolume,
            WriteObstacle.Volumes => Messages.NoVolumeWithout(JoinedWhere),
            WriteObstacle.CodeModes => Messages.ProxiesHaveNoVolume,
            WriteObstacle.Proxies => Messages.AllProxiesOffline,
            WriteObstacle.ReadOnly => Where.Length == 1
                ? Messages.IsReadOnly(JoinedWhere)
                : Messages.AreReadOnly(JoinedWhere),
            _ => throw new ArgumentOutOfRangeException(nameof(Obstacle), Obstacle, null),
        };

    private string JoinedWhere => string.Join(", ", Where);

    /// <summary>All of it: "no: too few live hosts in z1; access:9500 answers: HTTP 500: Unexpected Error".</summary>
    public string Describe() =>
        this switch
        {
            { Obstacle: null } => $"{Word}",
            { Conclusion: null } or { Errors: "" } => $"{Word}: {Reason}",
            _ => $"{Word}: {Conclusion}; {Errors}",
        };
}
