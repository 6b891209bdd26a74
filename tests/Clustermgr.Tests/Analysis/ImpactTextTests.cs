namespace Clustermgr.Tests.Analysis;

public sealed class ImpactTextTests
{
    [Fact]
    public void TheTitleNamesReadsTooIfNearlyAllRequestsFail()
    {
        var fails = new ClientAnswer(ClientCan.No, null, []);

        var (impact, text) = IncidentFinder.DescribeImpact(
            fails with
            {
                FailedPercent = 100,
            },
            fails with
            {
                FailedPercent = 95,
            }
        );

        Assert.Equal(Impact.AllClients, impact);
        Assert.Matches("100% of writes.*95% of reads", $"{text}");
    }
}
