namespace Clustermgr.Sources.Volumes;

/// <summary>Whether volumes of the enabled code modes are left for clients, by the list of volumes: /stat counts those
/// of disabled code modes too. Known only while that matters.</summary>
/// <param name="Allocatable">Code modes of which a proxy can get a volume.</param>
/// <param name="Held">Code modes of which proxies hold a volume with space. Whether its disks live is another
/// question.</param>
/// <param name="Used">Code modes with data. Nobody may use the others, and proxies ask for no volumes then.</param>
/// <param name="IsWhole">False if not all volumes were seen.</param>
public sealed record VolumeStock(
    DateTimeOffset At,
    ImmutableHashSet<int> Allocatable,
    ImmutableHashSet<int> Held,
    ImmutableHashSet<int> Used,
    bool IsWhole
)
{
    /// <summary>The default of allocatable_size, whatever the size of a volume.</summary>
    private const long MinFreeBytes = 1L << 30;

    /// <summary>A site with volumes of less than 16 GiB has lowered it too.</summary>
    private const double MinFreeShare = 1.0 / 16;

    private const int Idle = 1,
        Active = 2;

    /// <summary>Whether /stat said at that time that none is left: once it says otherwise, this is out of
    /// date.</summary>
    public bool WasNoneLeft { get; init; }

    public static VolumeStock Create(DateTimeOffset at) => new(at, [], [], [], false);

    public bool IsOutdated(StatReading? figures) => WasNoneLeft && !IsNoneLeft(figures);

    /// <summary>Whether /stat cannot tell: it says that none is left, or counts those of a disabled code
    /// mode.</summary>
    public static bool Matters(ClusterSnapshot snapshot) =>
        IsNoneLeft(snapshot.RecentFigures) || snapshot.CodeModes.HasDisabled;

    public static bool IsNoneLeft(StatReading? figures) => figures?.Volumes is { Allocatable: 0, Total: > 0 };

    public VolumeStock Add(VolumeBatch batch, DateTimeOffset at)
    {
        return this with
        {
            At = at,
            Allocatable = Allocatable.Union(
                FindModes(volume =>
                    volume.Status == Idle
                    && volume.Free > Math.Min(MinFreeBytes, volume.Size * MinFreeShare)
                    && CodeMode.Find(volume.CodeMode) is { } mode
                    && mode.Units - volume.Missing >= mode.PutQuorum
                )
            ),
            Held = Held.Union(FindModes(volume => volume is { Status: Active, Free: > 0 })),
            Used = Used.Union(FindModes(volume => volume.Used > 0)),
        };

        IEnumerable<int> FindModes(Func<VolumeRow, bool> holds) =>
            batch.Volumes.Where(holds).Select(volume => volume.CodeMode);
    }

    /// <summary>Whether it depends on volumes that were not read: so far none can be allocated, of a code mode that is
    /// used or of any.</summary>
    public bool IsUndecided(CodeModePolicies policies) =>
        !IsWhole
        && policies.Known.RemoveAll(mode => Allocatable.Contains(mode.Number)) is var lacking
        && (lacking.Length == policies.Known.Length || lacking.Any(mode => Used.Contains(mode.Number)));

    /// <summary>The enabled code modes to which clients cannot write for lack of a volume. Of one that nobody has used
    /// it matters only if there is no other.</summary>
    public ImmutableArray<CodeMode> FindExhausted(CodeModePolicies policies)
    {
        var left = policies.Known.RemoveAll(mode =>
            !IsWhole || Allocatable.Contains(mode.Number) || Held.Contains(mode.Number)
        );
        return left.Length == policies.Known.Length ? left : left.RemoveAll(mode => !Used.Contains(mode.Number));
    }
}
