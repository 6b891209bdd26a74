namespace Clustermgr.Sources.Sidecars;

public enum SidecarState
{
    NeverSeen,
    Voting,

    /// <summary>An exporter answers, but is older, needs a login, or watches another cluster.</summary>
    WithoutVote,
    Gone,
}

/// <summary>What a sidecar knows of the sidecar of another member.</summary>
/// <param name="Report">Null unless that sidecar is voting.</param>
public sealed record SidecarRecord(string Member, ulong Node, SidecarState State, SidecarReport? Report = null)
{
    /// <summary>A vote outlasts this many unanswered requests, so that one lost packet lets no page through.</summary>
    private const int MaxMisses = 2;

    private int Misses { get; init; }

    public bool Answers => Misses == 0 && State is SidecarState.Voting or SidecarState.WithoutVote;

    public bool IsDown => State == SidecarState.Gone || Report?.DeliveryFailure is not null;

    /// <inheritdoc cref="PeerSummary.Problem"/>
    public string? Problem =>
        State switch
        {
            SidecarState.NeverSeen => "has never answered",
            SidecarState.WithoutVote => "is older than 1.8.0, needs a login or a certificate, or has another cluster",
            SidecarState.Gone => "does not answer",
            _ => Report?.DeliveryFailure is { } failure ? $"cannot deliver alerts: {failure}" : null,
        };

    public SidecarRecord AddMiss() =>
        State is SidecarState.NeverSeen or SidecarState.Gone ? this
        : Misses < MaxMisses ? this with { Misses = Misses + 1 }
        : new(Member, Node, SidecarState.Gone);
}
