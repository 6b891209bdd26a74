namespace ClustermgrExporter.Tests.Explored;

/// <summary>What is true now, whatever anybody knows of it.</summary>
/// <param name="Seconds">Since the start of the run.</param>
/// <param name="ChangedAt">When something last happened to the cluster, also in seconds.</param>
/// <param name="Clients">Whether clients can write, and read, by IDC.</param>
/// <param name="HasCanary">Without one, reads that fail are known only where a whole IDC is without a proxy.</param>
/// <param name="HasFirewall">Whether probes are blocked.</param>
/// <param name="IsReadOnly">On purpose, as far as anybody can tell.</param>
/// <param name="IsSeen">Whether a leader has a majority, and all members answer as they should.</param>
/// <param name="Truths">Null where both answers are right.</param>
internal sealed record Moment(
    double Seconds,
    double ChangedAt,
    ImmutableArray<(string Idc, bool Writes, bool Reads)> Clients,
    bool HasCanary,
    bool HasFirewall,
    bool IsReadOnly,
    bool IsSeen,
    bool IsWell,
    ImmutableArray<(Truth Of, string Subject, bool? Holds)> Truths
);
