namespace ClustermgrExporter.Tests.Polling;

public sealed class RequestPageTests : SimulatedPolling
{
    [Theory]
    [InlineData(1260, 1, 120)]
    [InlineData(300, 1, 600)] // a replica may have seen earlier waves
    [InlineData(1260, 2, 600)]
    public void AResolvedPageOverrulesOthersOnlyBrieflyUnlessAReplicaMayHoldItLonger(int age, int waves, int seconds)
    {
        Start(new(), access: true);
        Play("traffic 5", age);
        for (var wave = 0; wave < waves; wave++)
        {
            Play("failures 0", seconds: wave * 240);
            Play("failures 50", seconds: 150);
        }
        var key = Assert.Single(Analysis.Paging.Open).Key;

        Play("failures 0", seconds: 0);
        var votes = Enumerable
            .Range(0, 150)
            .Count(_ =>
            {
                Polled.Run(10);
                return Analysis.Paging.Clear.Contains(key);
            });

        Assert.InRange(votes * 10, seconds - 70, seconds + 10);
    }
}
