using Clustermgr.Sources.Services;
using Clustermgr.Sources.Stat;

namespace Clustermgr.Sources.Volumes;

/// <summary>Which code modes still have volumes for clients to write to. This needs the volume list, because the count
/// in /stat includes disabled code modes.</summary>
/// <param name="Allocatable">Code modes with a volume that a proxy can allocate.</param>
/// <param name="InProxies">Code modes with a volume that a proxy holds and that has space, even if its disks are
/// down.</param>
/// <param name="Used">Code modes that store data. Proxies may never request volumes of the other modes.</param>
/// <param name="IsWhole">Whether all volumes were read.</param>
public sealed record VolumeStock(
    DateTimeOffset At,
    ImmutableHashSet<int> Allocatable,
    ImmutableHashSet<int> InProxies,
    ImmutableHashSet<int> Used,
    bool IsWhole
)
{
    /// <summary>clustermgr's default allocatable_size: the free space that an allocatable volume needs.</summary>
    private const long MinFreeBytes = 1L << 30;

    /// <summary>Assumes that a site with volumes under 16 GiB has lowered allocatable_size in proportion.</summary>
    private const double MinFreeShare = 1.0 / 16;

    private const int Idle = 1,
        Active = 2;

    /// <summary>Whether /stat reported no allocatable volume when this search began.</summary>
    public bool WasNoneLeft { get; init; }

    public static VolumeStock Create(DateTimeOffset at) => new(at, [], [], [], false);

    public bool IsOutdated(StatReading? statistics) => WasNoneLeft && !IsNoneLeft(statistics);

    /// <summary>Whether the volume list must be searched: /stat reports no allocatable volume, or its count includes a
    /// disabled code mode.</summary>
    public static bool IsNeeded(ClusterSnapshot snapshot) =>
        IsNoneLeft(snapshot.RecentStatistics) || snapshot.CodeModes.HasDisabled;

    public static bool IsNoneLeft(StatReading? statistics) => statistics?.Volumes is { Allocatable: 0, Total: > 0 };

    public VolumeStock Add(VolumeBatch batch, CodeModePolicies policies, DateTimeOffset at)
    {
        return this with
        {
            At = at,
            Allocatable = Allocatable.Union(
                FindModes(volume =>
                    volume.Status == Idle
                    && volume.Free > Math.Min(MinFreeBytes, volume.Size * MinFreeShare)
                    && policies.FindMode(volume.CodeMode) is { } mode
                    && mode.Units - volume.Missing >= mode.PutQuorum
                )
            ),
            InProxies = InProxies.Union(FindModes(volume => volume is { Status: Active, Free: > 0 })),
            Used = Used.Union(FindModes(volume => volume.Used > 0)),
        };

        IEnumerable<int> FindModes(Func<VolumeRow, bool> holds) =>
            batch.Volumes.Where(holds).Select(volume => volume.CodeMode);
    }

    /// <summary>Whether a volume of an enabled code mode can be allocated.</summary>
    public bool HasAllocatable(CodeModePolicies policies) =>
        policies.Known.Any(mode => Allocatable.Contains(mode.Number));

    /// <summary>Whether more volumes must be read: no allocatable volume was found yet for a code mode in use, or for
    /// any code mode.</summary>
    public bool IsUndecided(CodeModePolicies policies) =>
        !IsWhole
        && policies.Known.RemoveAll(mode => Allocatable.Contains(mode.Number)) is var lacking
        && (lacking.Length == policies.Known.Length || lacking.Any(mode => Used.Contains(mode.Number)));

    /// <summary>Returns the enabled code modes that have no volume left for writes. Unused code modes are included only
    /// if all code modes are exhausted.</summary>
    public ImmutableArray<CodeMode> FindExhausted(CodeModePolicies policies)
    {
        var left = policies.Known.RemoveAll(mode =>
            !IsWhole || Allocatable.Contains(mode.Number) || InProxies.Contains(mode.Number)
        );
        return left.Length == policies.Known.Length ? left : left.RemoveAll(mode => !Used.Contains(mode.Number));
    }
}
