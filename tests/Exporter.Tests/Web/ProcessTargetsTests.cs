namespace ClustermgrExporter.Tests.Web;

/// <summary>/sd?role= lists the processes of CubeFS for Prometheus.</summary>
public sealed class ProcessTargetsTests
{
    [Theory]
    [InlineData("clustermgr", 3, "10.0.0.1:9998", "", "")]
    [InlineData("blobnode", 15, "10.1.0.1:8889", "z0", "rack0")]
    [InlineData("proxy", 3, "10.3.0.1:9600", "z0", "")]
    public async Task EachProcessOfARoleIsATargetWithItsLocation(
        string role,
        int count,
        string first,
        string idc,
        string rack
    )
    {
        await using var site = await StatusSite.StartAsync(clock => new SimulatedCluster(new(), clock), seconds: 60);

        var targets = JsonNode.Parse(await site.TextAsync($"/sd?role={role}"))!.AsArray();

        Assert.Equal(count, targets.Count);
        Assert.Equal(
            $$$"""{"targets":["{{{first}}}"],"labels":{"__metrics_path__":"/metrics","__scheme__":"http","cluster":"prod-z0","idc":"{{{idc}}}","rack":"{{{rack}}}","role":"{{{role}}}"}}""",
            targets[0]!.ToJsonString()
        );
    }

    [Fact]
    public async Task ABlobnodeThatIsDownStaysListedUntilAllItsDisksAreRepaired()
    {
        SimulatedCluster cluster = null!;
        await using var site = await StatusSite.StartAsync(clock => cluster = new(new(), clock), seconds: 60);

        SimulatorCommands.Execute(cluster, "host 1 off");
        site.Polled.Run(200);
        Assert.Contains("10.1.0.1:8889", await site.TextAsync("/sd?role=blobnode"), StringComparison.Ordinal);

        foreach (var disk in Enumerable.Range(1, 3))
        {
            SimulatorCommands.Execute(cluster, $"disk {disk} repaired");
        }
        site.Polled.Run(400);
        Assert.DoesNotContain("10.1.0.1:8889", await site.TextAsync("/sd?role=blobnode"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AnUnknownRoleIsRejectedWithTheListOfRoles()
    {
        await using var site = await StatusSite.StartAsync("prod");

        Assert.StartsWith(
            "role is clustermgr, blobnode, proxy, scheduler or access",
            await site.TextAsync("/sd?role=kafka", HttpStatusCode.BadRequest),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task AClusterThatIsDownAtTheStartDoesNotHoldBackTheOthers()
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new(), clock);
        await using var site = await StatusSite.StartAsync(
            new PollingFixture(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
            {
                Config = new() { Clusters = [StatusCliFixture.Config(cluster), PollingFixture.Cluster("dead", "abc")] },
            }
        );
        var known = await site.TextAsync("/sd?role=blobnode");

        SimulatorCommands.Execute(cluster, "kill all");
        site.Polled.Run(20 * 60);

        Assert.Contains("rack0", known, StringComparison.Ordinal);
        Assert.Equal(known, await site.TextAsync("/sd?role=blobnode"));
        await site.TextAsync("/sd?role=blobnode&cluster=dead", HttpStatusCode.ServiceUnavailable);
    }

    [Fact]
    public async Task TheAccessServicesOfTheConfigurationAreTargets()
    {
        var clock = new ManualClock();
        using var cluster = new SimulatedCluster(new(), clock);
        await using var site = await StatusSite.StartAsync(
            new PollingFixture(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
            {
                Config = new()
                {
                    Clusters = [StatusCliFixture.Config(cluster) with { Access = [new("http://10.4.0.1:9500")] }],
                },
            }
        );

        var target = Assert.Single(JsonNode.Parse(await site.TextAsync("/sd?role=access"))!.AsArray())!;

        Assert.Equal(("10.4.0.1:9500", "access"), ($"{target["targets"]![0]}", $"{target["labels"]!["role"]}"));
    }
}
