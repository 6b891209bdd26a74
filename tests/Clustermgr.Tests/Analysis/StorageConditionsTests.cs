using static Clustermgr.Tests.Analysis.ConditionsTests;
using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>The conditions about services, task switches, disks and volumes, and the texts that operators read for
/// them.</summary>
public sealed class StorageConditionsTests
{
    [Fact]
    public void ProxiesDownHoldsForAnIdcWithoutALiveProxy()
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0"), new("PROXY", "http://10.3.1.1", "z1")];

        AssertHolds(
            Healthy().WithProxies(proxies, _ => true).WithProxies(proxies, proxy => proxy.Idc == "z1"),
            "proxies_down: All proxies in z0 are offline: clients there cannot write, and reads may fail. http://10.3.0.1 "
                + "has an expired heartbeat (unverified).",
            "service_offline: http://10.3.0.1 has an expired heartbeat (unverified)."
        );
    }

    [Theory]
    [InlineData("z0", "No client in z0 can write: all proxies in z0 are down")]
    [InlineData(
        "region-one-zone-a",
        "No client in region-one-zone-a can write: all proxies in region-one-zone-a are down"
    )]
    [InlineData(
        "a-name-that-is-longer-than-any-title-can-be-and-nobody-would-choose-it-for-an-idc",
        "No client in a-name-that…t-for-an-idc can write: all proxies in a-name-that…t-for-an-idc are down"
    )]
    public void IncidentTitleWithALongIdcNameKeepsItsVerb(string idc, string title)
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", idc), new("PROXY", "http://10.3.1.1", "z1")];
        var snapshot = Healthy().WithProxies(proxies, _ => true).WithProxies(proxies, proxy => proxy.Idc == "z1");

        var clients = new ClientAnswer(ClientCan.Sometimes, WriteObstacle.Proxies, [idc]);
        var analysis = Stages.Analyze(snapshot, clients: stage =>
            stage with
            {
                ForAlerts = (clients, clients),
                ForIncidents = (clients, clients),
            }
        );

        Assert.Equal(title, analysis.Incidents[0].Title);
    }

    [Fact]
    public void ProxyStateFollowsClustermgrOnceProbesAreDisabled()
    {
        ServiceInstance[] proxies = [new("PROXY", "http://10.3.0.1", "z0")];
        var asked = Of(Rules with { SchedulerInterval = TimeSpan.FromSeconds(30) }, "a", "b", "c")
            .WithProxies(proxies, _ => true)
            .Probed(Start, (proxies[0].Host, ProbeOutcome.Answers));

        var listed = asked.CarryOverTo(Of("a", "b", "c"))!;

        Assert.Empty(new ClusterAnalysis(listed).Services.FindIdcsWithoutProxy());
        Assert.Equal(
            ["z0"],
            new ClusterAnalysis(listed.WithProxies(proxies, _ => false)).Services.FindIdcsWithoutProxy()
        );
    }

    /// <summary>A follower reports no space right after installing a snapshot. A freshly started exporter cannot
    /// distinguish that from a fault that has lasted for hours.</summary>
    [Fact]
    public void ClientsCannotWriteIsUnknownIfAFollowerHasNoSpaceAtStartup()
    {
        var idc = new IdcReading
        {
            Idc = "z0",
            Available = 8,
            Expired = 0,
        };
        var full = Follower(2, 5, 1).WithSpace(idc);

        var snapshot = Healthy().Says(1, full with { Blobnodes = full.Blobnodes! with { Writable = 0 } });

        Assert.Equal(ConditionState.Unknown, GetState(snapshot, "clients_cannot_write"));
        Assert.Equal(ConditionState.No, GetState(snapshot.Says(1, full, at: 5), "clients_cannot_write"));
    }

    /// <summary>The leader may refresh its statistics up to five minutes after the follower does.</summary>
    [Fact]
    public void ClientsCannotWriteHoldsIfAFollowerHasNoSpaceAndABlobnodeExpired()
    {
        var idc = new IdcReading
        {
            Idc = "z0",
            Available = 8,
            Expired = 2,
        };
        var well = Follower(2, 5, 1).WithSpace(idc);
        var snapshot = Healthy()
            .Says(1, well)
            .Says(1, well with { Blobnodes = well.Blobnodes! with { Writable = 0 } }, at: 5);

        Assert.Equal(ConditionState.No, GetState(snapshot, "clients_cannot_write"));
        Assert.Equal(
            ConditionState.Yes,
            GetState(snapshot.WithExpiredBlobnodes("http://10.1.0.1:8889"), "clients_cannot_write")
        );
    }

    [Fact]
    public void VolumeRiskIsUnknownUntilTheDisksAreListed() =>
        Assert.Equal(ConditionState.Unknown, GetState(Healthy(), "volume_at_risk"));

    [Theory]
    [InlineData("balance", "true", null)]
    [InlineData("balance", "false", null)] // disabled on purpose
    [InlineData(
        "balance",
        "Enable",
        "task_switch_ineffective: The value of balance is stored, but only the exact value true enables it: the task is off."
    )]
    [InlineData(
        "shard_repair",
        "false",
        "task_switch_off: shard_repair is disabled. If it stays off, missing shards stay missing. If it should be off, set it "
            + "to disabled under tasks in the exporter's configuration."
    )]
    [InlineData(
        "volume_inspect",
        null,
        "task_switch_off: volume_inspect is unset. If it stays off, damaged data is not found. If it should be off, set it to "
            + "disabled under tasks in the exporter's configuration."
    )]
    public void IneffectiveSwitchesAndDisabledProtectiveTasksRaiseConditions(
        string key,
        string? value,
        string? expected
    ) => AssertHolds(Healthy().Apply(key, new SwitchReading(value), Start), expected is null ? [] : [expected]);

    [Fact]
    public void BrokenDisksRaiseAnExtraConditionWhileDiskRepairIsDisabled()
    {
        var disks = new IdcReading
        {
            Idc = "z0",
            Available = 6,
            Expired = 0,
            Broken = 1,
            Repairing = 2,
        };

        AssertHolds(
            Healthy()
                .Says(0, Leader(1, 5, [1, 2, 3]).WithSpace(disks))
                .Apply("disk_repair", new SwitchReading("false"), Start),
            "disk_broken: Waiting for repair: 1 blobnode disk in z0. disk_repair is disabled, so they are not repaired.",
            "repair_off_with_broken_disks: Disks wait for repair: 1 broken in z0, 2 repairing in z0. disk_repair is disabled, "
                + "so they are not repaired."
        );
    }

    /// <summary>With a quorum, the key itself is unreadable, perhaps for ever. An unknown condition would keep the
    /// tickets of all switches open.</summary>
    [Theory]
    [InlineData(false, ConditionState.Unknown)]
    [InlineData(true, ConditionState.No)]
    public void AStaleSwitchLeavesItsConditionUnknownOnlyWithoutAQuorum(bool hasQuorum, ConditionState expected)
    {
        var snapshot = Healthy()
            .Apply("blob_delete", new SwitchReading("false"), Start)
            .Apply("balance", new SwitchReading("true"), Start.AddSeconds(90))
            .Says(0, Leader(1, 5, [1, 2, 3]), at: 91)
            .ApplyQuorum(hasQuorum);

        Assert.Equal(expected, Find(snapshot).Single(each => each.Kind == ConditionKind.TaskSwitchOff).State);
    }

    [Fact]
    public void DiskNotReplacedWarnsAgainstPullingADiskNotKnownToBeEmpty()
    {
        var repaired = new DiskList(Start, [new DiskReading(5, "http://h", "/d5", "z0", "r", false)], false);

        AssertHolds(
            Healthy().Fold(DiskState.Repaired, repaired).Apply(new HostChunks(Start, Start)),
            "disk_not_replaced: http://h /d5 in z0 was repaired and not replaced. The disk may not be empty: do not pull it yet."
        );
    }

    /// <summary>Two disks were created 99 hours before the exporter's start, and it is unknown when they failed.
    /// </summary>
    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(-1, 1, 1)]
    [InlineData(-1, 2, 0)]
    [InlineData(-1, 3, 2)] // an expansion
    [InlineData(-80, 1, 2)] // installed together
    public void ADiskThatWasCreatedAfterTheFailuresReplacesOneOfThem(int hours, int count, int tickets)
    {
        var repaired = new DiskList(Start, [Create(5, -99), Create(6, -99)], false);
        var added = Enumerable.Range(7, count).Select(id => Create((ulong)id, hours));
        var normal = new HostChunks(Start, Start).Add(new([.. added], 0), Start);

        var analysis = new ClusterAnalysis(Healthy().Fold(DiskState.Repaired, repaired).Apply(normal));

        Assert.Equal(tickets, analysis.Diagnosis.FindHolding(ConditionKind.DiskNotReplaced).Count());
        Assert.DoesNotContain(true, analysis.Snapshot.Disks.Replaced.Values);

        static DiskReading Create(ulong id, int hours) =>
            new(id, "http://h", $"/serial{id}", "z0", "r", false)
            {
                CreatedAt = Start.AddHours(hours),
                FreeChunks = 1,
                UsedChunks = 1,
            };
    }

    /// <summary>EC6P6 survives the loss of six units.</summary>
    [Fact]
    public void VolumeScanSuppliesTheRiskWhileDiskListsAreUnknown()
    {
        const string WorstCase = "Units on unavailable or corrupt disks count as lost.";
        var counts = new Dictionary<(int CodeMode, int Missing), long>
        {
            [(2, 0)] = 90,
            [(2, 4)] = 3,
            [(2, 5)] = 1,
            [(2, 6)] = 4,
            [(2, 7)] = 2,
        };

        AssertHolds(
            Healthy() with
            {
                VolumeScan = new VolumeScan(Start, Start)
                {
                    Counts = counts.ToImmutableDictionary(
                        count => new VolumeRow(1, count.Key.Item1, count.Key.Item2).Damage,
                        count => count.Value
                    ),
                },
            },
            "volume_at_risk: Volumes of EC6P6 may have lost data already. Volumes of EC6P6 have no parity left. "
                + WorstCase,
            $"volume_one_loss_left: Volumes of EC6P6 can lose only one more unit. {WorstCase}"
        );
    }

    [Theory, InlineData(1, 60), InlineData(999, 0)]
    public void ANewlyDroppedDiskIsTrackedAmongHundredsOfOldOnes(ulong id, int seconds)
    {
        ImmutableArray<DiskReading> old = [.. Enumerable.Range(2, 500).Select(index => Create((ulong)index))];

        var disks = DiskRecords
            .None.Apply(new Dictionary<DiskState, DiskList> { [DiskState.Dropped] = new(Start, old, false) }, Start)
            .Apply(
                new Dictionary<DiskState, DiskList> { [DiskState.Dropped] = new(Start, old.Add(Create(id)), false) },
                Start.AddSeconds(seconds)
            );

        Assert.Contains(disks.Disks, record => record.Disk.Id == id);

        static DiskReading Create(ulong id) => new(id, "http://h", $"/d{id}", "z0", "r", false);
    }
}
