namespace ClustermgrExporter.Tests.Polling;

/// <summary>Which evidence blames a disk, and which clears it.</summary>
public sealed class DiskVerdictTests : SimulatedPolling
{
    public static TheoryData<ServerVersion> Versions => [ServerVersion.V35, ServerVersion.Master2025];

    [Theory]
    [MemberData(nameof(Versions))]
    public void ShardsDeletedDuringAnInspectionBlameNoDisk(ServerVersion version)
    {
        Start(new() { Version = version });

        Play(ForSixDisksOfAVolume("deleted 2000"), seconds: 70);

        Assert.Empty(Analysis.Incidents);
    }

    [Theory]
    [InlineData(ServerVersion.V35, 1, "has 1 bad shard", null)]
    [InlineData(ServerVersion.Master2025, 999, "has 999 bad shards", null)]
    [InlineData(ServerVersion.V35, 1000, "corrupts data", 0)]
    [InlineData(ServerVersion.Master2025, 1000, "corrupts data", 0)]
    public void OnlyWidespreadDamageCountsAgainstParity(ServerVersion version, int shards, string words, int? left)
    {
        Start(new() { Version = version });

        Play(ForSixDisksOfAVolume($"bad {shards}"), seconds: 70);

        Assert.Equal(left, Risk.Worst?.Left);
        Assert.Contains(words, Describe(ConditionKind.DiskCorrupt), StringComparison.Ordinal);
        Assert.Equal(
            left is not null,
            Describe(ConditionKind.DiskCorrupt).Contains("Drop disk", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void DamageThatNamesItsUnitAffectsOnlyThatVolume()
    {
        Start(new() { Version = ServerVersion.V35 });
        var disk = Cluster.GetDisksOfVolume(1)[0];

        Play($"inspect {disk} bad 2000 1", seconds: 70);
        Assert.Equal((5, 1), (Risk.Worst?.Left, Risk.Worst?.Volumes));

        Play($"inspect {disk} bad 3000", seconds: 70);
        Assert.InRange(Risk.Worst!.Volumes, 10, 100);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void AFinishedDropIsNoFailure(ServerVersion version)
    {
        Start(new() { Version = version });
        Play("disk 5 dropping", seconds: 35);

        for (var second = 0; second < 90; second++)
        {
            Play("disk 5 dropped", seconds: 1);
            Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskBroken));
        }
    }

    [Theory]
    [InlineData(ServerVersion.V35, "process 2 nometrics", "HTTP 500")]
    [InlineData(ServerVersion.Master2025, "process 2 nometrics", "HTTP 500", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        ServerVersion.Master2025,
        "process 2 signin",
        "is too large or invalid",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        ServerVersion.Master2025,
        "firewall reject",
        "its blobnode does not respond",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void OnlyAMeasurementClearsAHungDisk(ServerVersion version, string obstacle, string reason)
    {
        Start(new() { Version = version });
        Play("io 5 hung", seconds: 90);

        Play(obstacle, seconds: 600);
        Assert.Matches($@"unmeasured since .*\d\d:\d\d UTC: .*{reason}", Describe(ConditionKind.DiskHung));

        Play("io 5 none; process 2 none; firewall off", seconds: 70);
        Assert.Equal(ConditionState.No, Analysis.Diagnosis.GetState(ConditionKind.DiskHung.No));
    }

    [Theory]
    [InlineData("slow", "signin", "disk_slow")]
    [InlineData("damaged", "signin", "shards_fail", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData("damaged", "nometrics", "shards_fail", Traits = [Tier.Name, Tier.Sweeps])]
    public void OnlyAMeasurementClearsAnyOtherVerdict(string fault, string obstacle, string cause)
    {
        Start(new());
        Play($"traffic 10; io 5 {fault}", seconds: 240);

        Play($"process 2 {obstacle}", seconds: 300);
        Assert.Equal(cause, Assert.Single(Analysis.Incidents).Cause.Name);

        Play("io 5 none; process 2 none", seconds: 240);
        Assert.Empty(Analysis.Incidents);
    }

    [Fact]
    public void AHungDiskIsFoundInMetricsOfOver16MiB()
    {
        Start(new() { Version = ServerVersion.V35 });

        Play("inspect 4 deleted 150000; io 5 hung", seconds: 70);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskHung));
    }

    [Theory]
    [InlineData(ServerVersion.V35, "host 2 off", "host 2 on")]
    [InlineData(ServerVersion.Master2025, "host 2 off", "host 2 on", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(ServerVersion.Master2025, "inspect 5 reset", "inspect 5 reset", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(ServerVersion.Master2025, "kill 1", "kill 2", Traits = [Tier.Name, Tier.Sweeps])]
    public void CorruptionOutlastsItsCounterAndTheDiskList(ServerVersion version, string first, string second)
    {
        Start(new() { Version = version });
        Play("io 5 corrupt", seconds: 40);

        Play(first, seconds: 60);
        Play(second, seconds: 1000);

        Assert.Contains("disk 5 corrupts data", Describe(ConditionKind.DiskCorrupt), StringComparison.Ordinal);
    }

    /// <param name="createdIn">Negative if the clock of the rebuilt cluster is behind the exporter's.</param>
    [Theory]
    [InlineData(1), InlineData(-30)]
    public void ADiskThatReusesAnIdIsNotCorrupt(int createdIn)
    {
        Start(new());
        Play("io 5 corrupt", seconds: 40);
        var (snapshot, listed) = (Analysis.Snapshot, Analysis.Snapshot.HostChunks!);
        var renewed = listed with
        {
            Hosts = listed.Hosts.SetItems(
                listed.Hosts.Select(host =>
                    KeyValuePair.Create(
                        host.Key,
                        host.Value with
                        {
                            Listed =
                            [
                                .. host.Value.Listed.Select(disk =>
                                    disk with
                                    {
                                        CreatedAt = snapshot.WallClockAt.AddSeconds(createdIn),
                                    }
                                ),
                            ],
                        }
                    )
                )
            ),
        };

        Assert.True(new ClusterAnalysis(snapshot.Apply(listed)).Diagnosis.Holds(ConditionKind.DiskCorrupt));
        Assert.False(new ClusterAnalysis(snapshot.Apply(renewed)).Diagnosis.Holds(ConditionKind.DiskCorrupt));
    }

    [Fact]
    public void ADiskThatFailsJustAfterItsHangHasResolvedPagesAndIsToBeReplaced()
    {
        Start(new());
        Play("io 5 hung", seconds: 100);
        Assert.Equal(PageKind.DiskHung, Assert.Single(Analysis.Paging.Open).Key.Kind);
        Play("io 5 none", seconds: 90);
        Assert.Empty(Analysis.Paging.Open);

        Play("disk 5 broken", seconds: 40);
        Assert.Equal(PageKind.DiskBroken, Assert.Single(Analysis.Paging.Open).Key.Kind);

        Play("disk 5 repaired", seconds: 70);
        var text = PageText.Create(Assert.Single(Analysis.Paging.Open), Analysis.Snapshot);
        Assert.StartsWith("Replace the disk", text.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("inspect 5 bad 0")]
    [InlineData("disk 5 dropped")]
    public void CorruptionEndsWithACleanInspectionOrWithTheDisk(string command)
    {
        Start(new());
        Play("io 5 corrupt", seconds: 40);

        Play(command, seconds: 70);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskCorrupt));
    }

    [Fact]
    public void AHungDiskThatIsMarkedBrokenIsBeingRepairedAndHasNotRecovered()
    {
        Start(new());
        Play("io 5 hung", seconds: 100);

        Play("disk 5 repairing", seconds: 30);

        Assert.Equal(ConditionState.No, Analysis.Diagnosis.GetState(ConditionKind.DiskHung.No));
        Assert.Contains("disk 5 is being repaired", Analysis.Incidents[0].Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("io 7 corrupt; io 14 corrupt", "Drop disk 14", "disk 7")]
    [InlineData("io 7 slow; io 14 slow", "Drop disk 14", "disk 7")]
    [InlineData("host 1 off; host 6 off", "Start blobnode 10.1.1.1", "10.1.0.1")]
    public void EachTicketSpeaksOfItsOwnSubject(string commands, string own, string other)
    {
        Start(new());
        Play(commands, seconds: 200);

        var text = Analysis.Describe(Analysis.Diagnosis.Holding.Last(condition => condition.Subject.Host.Length > 0));

        Assert.Contains(own, text, StringComparison.Ordinal);
        Assert.DoesNotContain(other, text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("disk_repair", "io 5 failing")]
    [InlineData("disk_repair", "disk 5 repairing")]
    [InlineData("disk_drop", "disk 5 dropping; io 5 failing")]
    public void AFailedDiskIsNotWaitedForWhileItsTaskIsOff(string task, string commands)
    {
        Start(new(), prepare: cluster => cluster.SetSwitch(task, "false"));

        Play(commands, seconds: 30);

        Assert.Equal(
            new RemediationStep(RemediationAction.EnableSwitch, task).ToString(),
            $"{Analysis.Incidents[0].Remediation[0]}"
        );
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void GuardsPredictTheRiskThatIsReportedAfterwards(ServerVersion version)
    {
        string[] faults =
        [
            "inspect # bad 1500",
            "inspect # bad 1500 1",
            "inspect # bad 3",
            "io # hung",
            "disk # broken",
            "disk # repaired",
            "disk # dropping",
            "io # slow",
        ];
        for (var seed = 0; seed < Sweep.Choose(2, 8); seed++)
        {
            var random = new Random(seed);
            using var site = new DiskVerdictTests();
            site.Start(new() { Version = version, Seed = (ulong)seed });
            var disks = site.Cluster.GetDisksOfVolume(1).OrderBy(_ => random.Next()).Take(random.Next(3, 11)).ToList();
            site.Play(
                string.Join(
                    ';',
                    disks
                        .Skip(1)
                        .Select(disk =>
                            faults[random.Next(faults.Length)].Replace("#", $"{disk}", StringComparison.Ordinal)
                        )
                ),
                seconds: 100
            );
            var predicted = Enumerable
                .Range(1, 100)
                .Select(id => new VolumeRow((ulong)id, CodeMode: 2, 0)
                {
                    Units = [.. site.Cluster.GetDisksOfVolume((uint)id).Select(disk => new VolumeUnit(disk, ""))],
                })
                .CountBy(volume => site.Analysis.Volumes.Evaluate(volume, unit => unit.DiskId == disks[0]).Lost)
                .Where(count => count.Key > 0)
                .Select(count => (seed, count.Key, (long)count.Value))
                .Order()
                .ToList();

            site.Play($"disk {disks[0]} broken", seconds: 70);

            Assert.Equal(predicted, site.Risk.Losses.Select(loss => (seed, loss.Lost, loss.Volumes)).Order());
        }
    }

    [Theory]
    [InlineData("switch data_inspect true", true)]
    [InlineData("inspect 5 tracked 3", true)]
    [InlineData("disk 5 repaired", false)]
    public void ACountThatARestartHasEmptiedWhileDataInspectWasOffStays(string then, bool stays)
    {
        Start(new() { Version = ServerVersion.Master }, prepare: cluster => cluster.SetSwitch("data_inspect", "false"));
        Play("inspect 5 tracked 30", seconds: 40);

        Play("host 2 off", seconds: 5);
        Play("host 2 on", seconds: 40);
        Play(then, seconds: 70);

        Assert.Equal(
            stays ? ["Disk 5 has 30 bad shards"] : [],
            Analysis.Diagnosis.FindHolding(ConditionKind.DiskCorrupt).Select(found => found.Text.Split(':')[0])
        );
    }

    [Fact]
    public void ShardsThatAreRebuiltOnceDataInspectIsOnClearTheDisk()
    {
        Start(new() { Version = ServerVersion.Master }, prepare: cluster => cluster.SetSwitch("data_inspect", "false"));
        Play("inspect 5 tracked 30", seconds: 40);

        Play("switch data_inspect true; inspect 5 tracked 0", seconds: 40);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskCorrupt));
    }

    private string ForSixDisksOfAVolume(string result) =>
        string.Join(';', Cluster.GetDisksOfVolume(1).Take(6).Select(disk => $"inspect {disk} {result}"));

    private string Describe(ConditionKind kind) => Analysis.Describe(Analysis.Diagnosis.FindHolding(kind).First());

    [Fact]
    public void BadShardsThatOnlyReadsHaveFoundAreCounted()
    {
        Start(new() { Version = ServerVersion.Master });

        Play("inspect 5 tracked 353", seconds: 70);

        Assert.Contains("has 353 bad shards", Describe(ConditionKind.DiskCorrupt), StringComparison.Ordinal);
    }

    [Fact]
    public void ShardsThatWereRebuiltInPlaceClearTheDisk()
    {
        Start(new() { Version = ServerVersion.Master });
        Play("inspect 5 bad 1185", seconds: 70);
        Play("host 2 off", seconds: 5);
        Play("host 2 on", seconds: 70);
        Assert.Equal(5, Risk.Worst?.Left);

        Play("inspect 5 tracked 0", seconds: 70);

        Assert.False(Analysis.Diagnosis.Holds(ConditionKind.DiskCorrupt));
        Assert.Null(Risk.Worst);
    }

    [Theory]
    [InlineData(ServerVersion.V36)]
    [InlineData(ServerVersion.MasterJune2026)]
    public void ARestartClearsNoDiskIfTheBlobnodeForgetsItsCount(ServerVersion version)
    {
        Start(new() { Version = version });
        Play("inspect 5 bad 1185", seconds: 70);

        Play("host 2 off", seconds: 5);
        Play("host 2 on", seconds: 140);

        Assert.True(Analysis.Diagnosis.Holds(ConditionKind.DiskCorrupt));
    }
}
