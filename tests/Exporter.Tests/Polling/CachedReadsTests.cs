namespace ClustermgrExporter.Tests.Polling;

public sealed class CachedReadsTests : SimulatedPolling
{
    [Theory]
    [InlineData("", 100, ClientCan.Sometimes, "only cached volumes")]
    [InlineData("", 145, ClientCan.No, "no")]
    [InlineData("", 600, ClientCan.No, "no")]
    [InlineData("z1", 145, ClientCan.Sometimes, "not in z1")]
    public void ReadsWithoutAProxyEndWhenTheCacheExpires(string idc, int seconds, ClientCan answer, string word)
    {
        Start(new());

        Play($"service PROXY off {idc}", seconds);

        Assert.Equal(
            (answer, word),
            (Analysis.Clients.ForAlerts.Reads!.Answer, $"{Analysis.Clients.ForAlerts.Reads.Word}")
        );
    }
}
