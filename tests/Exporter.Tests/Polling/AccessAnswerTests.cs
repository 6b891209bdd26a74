namespace ClustermgrExporter.Tests.Polling;

/// <summary>What the answers of access services mean, across the versions of CubeFS.</summary>
public sealed class AccessAnswerTests : SimulatedPolling
{
    [Theory, InlineData(10, true), InlineData(400, false)]
    public void AnUnreadListingKeepsItsAgeUnlessTheCountersStayUnreadToo(int seconds, bool isStale)
    {
        Start(new() { BlobnodesPerIdc = 4, DisksPerBlobnode = 1 }, access: true, instead: path =>
            path == "/access/status" ? "<html>" : null
        );
        Polled.Run(200);

        Play("service ACCESS off", seconds);
        Play("service ACCESS on", 400 - seconds);

        Assert.Equal(isStale, Analysis.Diagnosis.Holds(ConditionKind.StaleData));
    }

    /// <param name="before">The requests before the fault create the histogram. Careless clients meet a limiter.
    /// </param>
    [Theory]
    [InlineData(ServerVersion.Master, "traffic 5; access careless on", "access nocluster on", true)]
    [InlineData(ServerVersion.Master, "traffic 0", "traffic 5; access nocluster on", true)]
    [InlineData(ServerVersion.V350, "traffic 5", "access careless on", false)]
    public void TheStatus552IsAFailureUnlessALimiterMaySendIt(
        ServerVersion version,
        string before,
        string then,
        bool pages
    )
    {
        Start(new() { Version = version }, access: true);
        Play(before, seconds: 20);

        Play(then, seconds: 120);

        Assert.Equal(pages, Analysis.Paging.Open.Any(page => page.Key.IsAboutImpact));
        Assert.Equal(pages, Analysis.Clients.Requests.Total.Writes.Failed > 0);
    }

    [Theory, InlineData("noshardnode", false), InlineData("nokafka", true)]
    public void OnlyRepairMessagesThatFailAtAProxyAreAboutKafka(string trait, bool isAboutKafka)
    {
        Start(new() { Version = ServerVersion.Master }, access: true);
        Cluster.State.Access.Traffic.MissedShare = 0.5;

        Play($"traffic 5; access {trait} on", seconds: 60);

        Assert.Equal(isAboutKafka, Analysis.Clients.IsKafkaUnavailable);
    }
}
