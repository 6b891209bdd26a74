namespace Clustermgr.Sources.Disks;

/// <summary>The capacity available for repairs in one IDC. A repaired unit must stay in its IDC.</summary>
/// <param name="Hosts">The number of live hosts with a free chunk on a writable disk.</param>
/// <param name="Usable">Free chunks on the writable disks of live hosts.</param>
/// <param name="LargestHost">The used plus usable chunks of the largest host. The IDC can absorb the loss of that host
/// if Usable is at least as large. Null if the IDC has only one host.</param>
public sealed record IdcReserve(string Idc, int Hosts, long Usable, long? LargestHost)
{
    /// <summary>Used chunks on the normal disks of live hosts.</summary>
    public long Used { get; init; }
}
