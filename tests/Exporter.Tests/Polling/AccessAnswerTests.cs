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
}
