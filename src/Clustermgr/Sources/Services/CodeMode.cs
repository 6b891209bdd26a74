namespace Clustermgr.Sources.Services;

/// <summary>A volume's erasure code, numbered as in CubeFS. A site can define its own, with numbers
/// from 240: see <see cref="CodeModePolicies.FindMode"/>.</summary>
/// <param name="Data">N: data units, or replicas.</param>
/// <param name="Parity">M: parity units; 0 for replicas.</param>
/// <param name="LocalParity">L: local parity units, which help only within one AZ and do not count for writes.</param>
/// <param name="PutQuorum">The number of data and parity units that a write needs.</param>
/// <param name="Azs">The number of IDCs over which the units are spread evenly.</param>
public sealed record CodeMode(int Number, string Name, int Data, int Parity, int LocalParity, int PutQuorum, int Azs)
{
    /// <summary>The placeholder for a volume whose code mode was not read. CubeFS numbers code modes from 1.</summary>
    public const int Unread = 0;

    // Stryker disable all: mutating static data would rerun every test for every entry
    private static readonly ImmutableSortedDictionary<int, CodeMode> All = new CodeMode[]
    {
        new(1, "EC15P12", 15, 12, 0, 24, 3),
        new(2, "EC6P6", 6, 6, 0, 11, 3),
        new(3, "EC16P20L2", 16, 20, 2, 34, 2),
        new(4, "EC6P10L2", 6, 10, 2, 14, 2),
        new(5, "EC6P3L3", 6, 3, 3, 9, 3),
        new(6, "EC6P6Align0", 6, 6, 0, 11, 3),
        new(7, "EC6P6Align512", 6, 6, 0, 11, 3),
        new(8, "EC4P4L2", 4, 4, 2, 6, 2),
        new(9, "EC12P4", 12, 4, 0, 15, 1),
        new(10, "EC16P4", 16, 4, 0, 19, 1),
        new(11, "EC3P3", 3, 3, 0, 5, 1),
        new(12, "EC10P4", 10, 4, 0, 13, 1),
        new(13, "EC6P3", 6, 3, 0, 8, 1),
        new(14, "EC12P9", 12, 9, 0, 20, 3),
        new(15, "EC24P8", 24, 8, 0, 30, 1),
        new(100, "Replica3", 3, 0, 0, 3, 3),
        new(101, "Replica3OneAZ", 3, 0, 0, 3, 1),
        new(200, "EC6P6L9", 6, 6, 9, 11, 3),
        new(201, "EC6P8L10", 6, 8, 10, 13, 2),
        new(202, "Replica4TwoAZ", 4, 0, 0, 3, 2),
        new(203, "EC3P3Align8kAdapt256", 3, 3, 0, 5, 1),
    }.ToImmutableSortedDictionary(mode => mode.Number, mode => mode);

    // Stryker restore all

    public static CodeMode? Find(int number) => All.GetValueOrDefault(number);

    public static CodeMode? Find(string name) => All.Values.FirstOrDefault(mode => mode.Name == name);

    public int Units => Data + Parity + LocalParity;

    /// <summary>The hosts needed per IDC if host_aware is set, which puts each unit on a different host.</summary>
    public int HostsPerIdc => Units / Azs;

    public double DataShare => (double)Data / Units;

    /// <summary>The number of units that a volume can lose without losing data.</summary>
    public int SurvivesLosses => Parity > 0 ? Parity : Data - 1;

    /// <summary>The number of units that a volume can lose and still accept writes.</summary>
    public int WritesThroughLosses => Data + Parity - PutQuorum;

    /// <summary>How many more units a volume can lose without losing data; -1 if data may already be lost.</summary>
    public int DataLeft(int missing) => Math.Max(-1, SurvivesLosses - missing);

    /// <summary>Whether half of the redundancy is lost, the point at which unavailable disks trigger a page.</summary>
    public bool IsHalfLost(int missing) => missing * 2 >= SurvivesLosses;

    /// <summary>How many more units a volume can lose and still accept writes; -1 if writes already fail.</summary>
    public int WritesLeft(int missing) => Math.Max(-1, WritesThroughLosses - missing);
}
