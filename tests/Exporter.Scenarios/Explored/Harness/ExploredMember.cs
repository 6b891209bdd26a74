namespace ClustermgrExporter.Scenarios.Explored;

/// <param name="Answers">Whether the member serves HTTP. A member that starts without a quorum does not.</param>
/// <param name="Works">Whether the member is fully healthy.</param>
/// <param name="HasCounted">False while a member that has started empty reports no space.</param>
/// <param name="IsStale">Whether the member counts live disks as expired, until its next refresh.</param>
internal sealed record ExploredMember(
    ulong Id,
    string Name,
    bool IsStopped,
    bool Answers,
    bool Works,
    bool HasCounted,
    bool IsStale
)
{
    /// <summary>Whether the member has no fault that a restart would fix.</summary>
    public bool IsWell => Works && HasCounted && !IsStale;
}
