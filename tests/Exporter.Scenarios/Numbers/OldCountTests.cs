namespace ClustermgrExporter.Scenarios.Numbers;

/// <summary>Each member counts the expired disks every five minutes. Routine work can make one old count follow
/// another, and they must not add up to a page. In these steps, "count 2" makes member 2 count now.</summary>
public sealed class OldCountTests : SimulatedPolling
{
    private long? Silent =>
        Analysis.Storage.Statistics?.Blobnodes?.Idcs.Sum(idc => Analysis.Storage.CountExpired("blobnode", idc));

    [Theory]
    [InlineData("5 host 1 off; 60 count 1; 61 host 1 on; 200 transfer 2; 250 count 2; 360 count 1; 550 count 2")]
    [InlineData(
        "5 host 1 off; 60 count 2; 61 host 1 on; 200 transfer 2; 360 count 2",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "5 host 1 off; 60 count 1; 61 host 1 on; 305 host 2 off; 360 count 1; 361 host 2 on; 660 count 1",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "5 host 1 off; 60 count 1; 61 host 1 on; 305 host 2 off; 360 count 1; 500 host 2 on; 660 count 1",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1 host 1 off; 90 count 1; 91 host 1 on; 150 host 2 off; 240 host 2 on; 300 host 3 off; 390 count 1; "
            + "391 host 3 on; 450 host 4 off; 540 host 4 on; 600 host 5 off; 690 count 1; 691 host 5 on; 990 count 1",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "1 hang 3; 70 count 2; 71 resume 3; 160 transfer 2; 161 count 1; 300 transfer 1; 370 count 2",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public void OnlyTheDisksOfAHostThatIsDownAreSilent(string steps)
    {
        var mayBeDownUntil = 0;

        Play(steps, (second, step) =>
        {
            mayBeDownUntil = step?.Split(' ') switch
            {
                ["host", _, "off"] => int.MaxValue,
                ["host", _, "on"] => second + 20,
                _ => mayBeDownUntil,
            };
            Assert.True(!(Silent > (second < mayBeDownUntil ? 3 : 0)), $"{Silent} are silent at {second} s");
        });
    }

    [Fact]
    public void ANewLeaderDoesNotProlongACountThatNobodyCanExplain() =>
        Play(
            "1 omit 1 on; 1 omit 2 on; 1 omit 3 on; 70 count 1; 71 omit 1 off; 71 omit 2 off; 71 omit 3 off; "
                + "350 transfer 2; 370 count 1",
            (second, _) => Assert.True(second < 450 || Silent == 0, $"{Silent} are silent at {second} s")
        );

    [Fact]
    public void ARestartingHostWithOneDiskDoesNotExplainADiskThatExpiresLater() =>
        Play(
            string.Join("; ", Enumerable.Sequence(0, 960, 240).Select(at => $"{at} host 5 off; {at + 55} host 5 on"))
                + "; 100 omit 1 on; 200 count 1",
            (second, _) => Assert.True(second < 210 || Silent >= 1, $"none is silent at {second} s"),
            disksPerHost: 1
        );

    [Fact]
    public void TheBrokenDisksOfADeadHostBehindAFirewallAreNotSilent() =>
        Play(
            "0 firewall drop; 5 host 1 off; 60 count 1; 200 disk 1 broken; 200 disk 2 broken; 200 disk 3 broken; "
                + "360 count 1",
            (second, _) => Assert.True(second < 270 || Silent == 0, $"{Silent} are silent at {second} s")
        );

    [Fact]
    public void ANewExporterDoesNotCountTheBrokenDiskOfADeadHostAsSilent()
    {
        Start(Shape(disksPerHost: 3), prepare: cluster =>
        {
            IncidentSteps.Do(cluster, ["host", "1", "off"]);
            Clock.Advance(TimeSpan.FromMinutes(2));
            Count(1);
            IncidentSteps.Do(cluster, ["disk", "1", "broken"]);
        });

        Assert.Equal(2, Silent);
    }

    private static SimulatorOptions Shape(int disksPerHost) =>
        new()
        {
            Version = ServerVersion.V35,
            FirstLeader = 1,
            RefreshInterval = TimeSpan.FromDays(1),
            DisksPerBlobnode = disksPerHost,
        };

    /// <param name="check">Called each second, with the first step of that second.</param>
    private void Play(string steps, Action<int, string?> check, int disksPerHost = 3)
    {
        Start(Shape(disksPerHost));
        var due = steps
            .Split("; ")
            .Select(step => step.Split(' ', 2))
            .ToLookup(step => int.Parse(step[0], CultureInfo.InvariantCulture), step => step[1]);
        for (var second = 0; second < due.Max(step => step.Key) + 120; second++)
        {
            foreach (var words in due[second].Select(step => step.Split(' ')))
            {
                if (words is ["count", var member])
                {
                    Count(int.Parse(member, CultureInfo.InvariantCulture));
                }
                else
                {
                    IncidentSteps.Do(Cluster, words);
                }
            }
            Polled.Run(1);
            check(second, due[second].FirstOrDefault());
        }
    }

    private void Count(int member) =>
        Cluster.Update(() => Cluster.State.Refresh(Cluster.State.Raft.Members[member - 1]));
}
