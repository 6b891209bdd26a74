namespace ClustermgrExporter.Tests.Polling;

/// <summary>On v3.6.0, the statistics of a scheduler that does not lead have only nulls.</summary>
public sealed class FollowerSchedulerTests : SimulatedPolling
{
    public static TheoryData<ServerVersion> Versions => [ServerVersion.V35, ServerVersion.V36, ServerVersion.Master];

    [Theory]
    [MemberData(nameof(Versions))]
    public void ABrokenDiskWithoutTheLeadingSchedulerPagesAndNobodyIsToldToWait(ServerVersion version)
    {
        Start(new() { Version = version, SchedulersRun = true });

        Play("service SCHEDULER off z0; disk 5 broken", seconds: 720);

        Assert.Equal(
            [PageKind.DiskBroken, PageKind.RepairBlocked],
            Analysis.Paging.Open.Select(page => page.Key.Kind).OrderBy(kind => $"{kind}")
        );
        Assert.All(Analysis.Paging.Open, page => Assert.DoesNotContain("Wait:", page.Advice, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"blobnode":{},"shard":null}""")]
    public void AnotherProgramIsNoFollower(string body)
    {
        Start(new() { Version = ServerVersion.V36, SchedulersRun = true }, instead: path =>
            path == "/stats" ? body : null
        );

        Assert.Equal(
            (Outcome.Invalid, null),
            (Analysis.Snapshot.Scheduler.Outcome, Analysis.Snapshot.Scheduler.LeaderAnswers)
        );
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void FailedShardRepairsOfAllSchedulersCountOnce(ServerVersion version)
    {
        Start(new() { Version = version, SchedulersRun = true });

        Play("repair failing", seconds: 120);
        Play("repair normal", seconds: 60);

        using var client = new HttpClient(new SimulatorHandler([Cluster], Clock));
        var failed = Analysis
            .Services.Hosts.Get(ServiceRecord.Scheduler)
            .Select(host =>
                long.Parse(
                    Clock
                        .RunToEnd(client.GetStringAsync($"{host.Url}/metrics"), TimeSpan.FromSeconds(1))
                        .TrimEnd()
                        .Split(' ')[^1],
                    CultureInfo.InvariantCulture
                )
            )
            .ToList();
        Assert.True(failed.Count(count => count > 0) > 1);
        Assert.Equal(failed.Sum(), Analysis.Snapshot.Scheduler.Errors!.Find("shard_repair"));
    }
}
