namespace Clustermgr.Analysis.Volumes;

/// <param name="Hosts">URLs of blobnodes.</param>
public sealed record Removal(ImmutableArray<string> Hosts, ImmutableArray<ulong> Disks, ImmutableArray<string> Idcs)
{
    public static readonly Removal Nothing = new([], [], []);

    /// <summary>Rack names, each written as RACK or IDC/RACK.</summary>
    public ImmutableArray<string> Racks { get; init; } = [];

    public bool HasHosts => !(Hosts.IsEmpty && Idcs.IsEmpty && Racks.IsEmpty);

    public bool IsEmpty => !HasHosts && Disks.IsEmpty;
}
