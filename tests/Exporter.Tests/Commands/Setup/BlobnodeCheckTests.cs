using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class BlobnodeCheckTests
{
    [Theory]
    [InlineData("/metrics", "Warn.*15 of 15 answer, but /metrics of the blobnodes .*HTTP 403.*disk_health_interval")]
    [InlineData("/other", "Ok.*15 of 15 answer")]
    public void DoctorWarnsIfTheBlobnodesRefuseTheirMetrics(string refused, string pattern)
    {
        var cli = new StatusCliFixture();
        using var cluster = cli.Simulated();

        var reports = cli.Judge(
            _ => new EditedMembers(
                new SimulatorHandler([cluster], cli.Clock),
                [new(null, refused, _ => { }, HttpStatusCode.Forbidden)]
            ),
            StatusCliFixture.Config(cluster)
        );

        Assert.Matches(pattern, $"{ClusterChecks.Run(reports[0]).ElementAt(1)}");
    }
}
