using static Clustermgr.Tests.Analysis.ConditionsTests;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Whether clients have volumes to write to. /stat is not enough, because it also counts volumes of disabled
/// code modes.</summary>
public sealed class VolumeStockTests
{
    private const int Old = 2, // EC6P6
        New = 4; // EC6P10L2

    private static readonly CodeModePolicies Policies = new([new(CodeMode.Find(New), 0, long.MaxValue)])
    {
        Disabled = [CodeMode.Find(Old)],
    };

    [Theory]
    [InlineData(1, 0, 10, true)] // idle
    [InlineData(2, 0, 10, false)] // active: allocated to a proxy, and writable
    [InlineData(1, -5, 10, false)] // 13 of 18 units, and a write needs 14
    [InlineData(3, 0, 10, false)] // locked
    [InlineData(1, 0, 0, false)] // full
    public void OnlyVolumesOfEnabledCodeModesCountAsAllocatable(int status, int health, long free, bool isAllocatable)
    {
        var snapshot = Stocked(
            new VolumeRow(1, Old, 0)
            {
                Status = 1,
                Size = 16,
                Free = 10,
            },
            new VolumeRow(2, New, -health)
            {
                Status = status,
                Size = 16,
                Free = free,
                Used = 6,
            }
        );

        Assert.Equal(
            isAllocatable ? ConditionState.No : ConditionState.Yes,
            GetState(snapshot, "no_allocatable_volumes")
        );
        var canWrite = isAllocatable || status == 2;
        Assert.Equal(
            canWrite ? ClientCan.Yes : ClientCan.No,
            new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Answer
        );
    }

    [Theory]
    [InlineData(5, 0, true)]
    [InlineData(1, 0, false)]
    [InlineData(5, 4, true)] // 14 of 18 units, local parity included
    [InlineData(5, 5, false)]
    public void VolumeIsAllocatableOnlyWithEnoughFreeSpaceAndLiveUnits(long freeGib, int missing, bool isAllocatable)
    {
        var volume = new VolumeRow(1, New, missing)
        {
            Status = 1,
            Size = 96L << 30,
            Free = freeGib << 30,
            Used = 1,
        };

        Assert.Equal(
            isAllocatable ? ConditionState.No : ConditionState.Yes,
            GetState(Stocked(volume), "no_allocatable_volumes")
        );
    }

    /// <summary>A proxy allocates volumes only when a client writes, so an unused code mode may have no writable
    /// volume.</summary>
    /// <param name="used">Bytes used in the locked EC12P4 volume.</param>
    [Theory]
    [InlineData(6, 2, "not with EC12P4: the proxies have no volume to write to")]
    [InlineData(0, 2, "yes")]
    [InlineData(0, 3, "no: the proxies have no volume to write to")]
    public void UnusedCodeModeWithoutVolumesMattersOnlyIfNoOtherIsWritable(long used, int otherStatus, string expected)
    {
        var (small, large) = (CodeMode.Find("EC12P4")!, CodeMode.Find("EC6P6")!);
        var snapshot = Stocked(
            new VolumeRow(1, small.Number, 0)
            {
                Status = 3,
                Size = 16,
                Free = 10,
                Used = used,
            },
            new VolumeRow(2, large.Number, 0)
            {
                Status = otherStatus,
                Size = 16,
                Free = 10,
                Used = 6,
            }
        ) with
        {
            CodeModes = new([new(small, 0, 1000), new(large, 1001, long.MaxValue)]),
        };

        Assert.Equal(expected, new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!.Describe());
    }

    [Fact]
    public void NoAllocatableVolumesIsUnknownUntilAllVolumesWereListed()
    {
        var snapshot = Stocked();

        Assert.Equal(
            ConditionState.Unknown,
            GetState(
                snapshot with
                {
                    VolumeStock = snapshot.VolumeStock! with { IsWhole = false },
                },
                "no_allocatable_volumes"
            )
        );
    }

    private static ClusterSnapshot Stocked(params VolumeRow[] volumes)
    {
        var idc = new IdcReading
        {
            Idc = "z0",
            Available = 8,
            Expired = 0,
        };
        var leader = Leader(1, 5, [1, 2, 3]).WithSpace(idc) with
        {
            Volumes = new() { Total = 2, Allocatable = 1 },
        };
        return Healthy().Says(0, leader) with
        {
            CodeModes = Policies,
            VolumeStock = VolumeStock.Create(Start).Add(new([.. volumes], 0, 0), Policies, Start) with
            {
                IsWhole = true,
            },
        };
    }
}
