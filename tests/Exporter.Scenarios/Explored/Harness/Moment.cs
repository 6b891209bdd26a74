namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>The true state of the simulated cluster at one time, independent of what an exporter has
/// observed.</summary>
/// <param name="Seconds">The time since the start of the run.</param>
/// <param name="ChangedAt">When the cluster last changed, in seconds since the start of the run.</param>
/// <param name="FaultBeganAt">When the last fault was injected into the cluster.</param>
/// <param name="Clients">Whether clients can write and read, by IDC.</param>
/// <param name="HasCanary">Without a canary, failing reads are detected only if an IDC has no proxy.</param>
/// <param name="HasFirewall">Whether probes are blocked.</param>
/// <param name="HasHiddenFault">Whether a process is blocked that neither probes nor a canary reach. It keeps sending
/// heartbeats, so the exporter cannot know.</param>
/// <param name="IsReadOnly">Whether all running members are read-only, which counts as intentional.</param>
/// <param name="IsSeen">Whether a leader has a majority, and no member has an injected response fault.</param>
/// <param name="Truths">Whether each alert's condition holds; null if the alert may fire or not.</param>
internal sealed record Moment(
    double Seconds,
    double ChangedAt,
    double FaultBeganAt,
    ImmutableArray<(string Idc, bool Writes, bool Reads)> Clients,
    bool HasCanary,
    bool HasFirewall,
    bool HasHiddenFault,
    bool IsReadOnly,
    bool IsSeen,
    bool IsWell,
    ImmutableArray<(Truth Of, string Subject, bool? Holds)> Truths
)
{
    /// <summary>Extra seconds for an alert to resolve. Without probes, a restarted exporter believes the heartbeat of
    /// a proxy only after four minutes.</summary>
    public double ResolvesLaterBy => HasFirewall ? 240 : 0;
}
