namespace ClustermgrExporter.Tests.Polling;

/// <summary>On master, a hung Kafka makes the access services punish their proxies, and most writes fail.</summary>
public sealed class HungKafkaTests : SimulatedPolling
{
    private static readonly SimulatorOptions Master = new() { Version = ServerVersion.Master, SchedulersRun = true };

    [Fact]
    public void ThePageNamesKafkaAndComesAsSoonAsWithoutACause()
    {
        using var unexplained = new HungKafkaTests();
        var (page, seconds) = AwaitPage("access hungkafka on");

        Assert.Contains("Kafka does not answer", page.Title, StringComparison.Ordinal);
        Assert.Contains("Check that the Kafka brokers answer", page.Advice, StringComparison.Ordinal);
        Assert.InRange(seconds, 1, unexplained.AwaitPage("failures 80").Seconds);
    }

    [Theory]
    [InlineData("service PROXY off z0")]
    [InlineData("process PROXY hung z0")]
    public void ADeadOrHungProxyIsStillTheCause(string fault)
    {
        Assert.Equal("proxies_down", AwaitPage(fault).Page.Cause?.Name);

        Play("service PROXY on z0; process PROXY none z0", seconds: 0);
        for (var second = 0; second < 150; second++)
        {
            Polled.Run(1);
            Assert.DoesNotContain(Analysis.Incidents, incident => incident.Cause.Name == "kafka_away");
        }
    }

    [Fact]
    public void TheBacklogIsAbsentFromAHangUntilTheSchedulerRestartsButNotWhileIdle()
    {
        Start(Master);
        Play("busy on", seconds: 10);
        Play("busy off", seconds: 200);
        Assert.NotNull(Analysis.Snapshot.Scheduler.Work!.Backlog);

        Play("busy on; access hungkafka on", seconds: 10);
        Play("access hungkafka off", seconds: 240);
        Assert.DoesNotContain("clustermgr_kafka_backlog_messages{", Polled.Page, StringComparison.Ordinal);

        Play("service SCHEDULER off z0; service SCHEDULER on z0", seconds: 70);
        Assert.Contains("clustermgr_kafka_backlog_messages{", Polled.Page, StringComparison.Ordinal);
    }

    private (Page Page, int Seconds) AwaitPage(string fault)
    {
        Start(Master, access: true);
        Play("busy on; traffic 5", seconds: 60);
        Play(fault, seconds: 0);
        var seconds = 0;
        for (; Analysis.Paging.Open.IsEmpty && seconds < 300; seconds++)
        {
            Polled.Run(1);
        }
        return (Assert.Single(Analysis.Paging.Open), seconds);
    }
}
