using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Polling;

public sealed class ManyAccessServicesTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData(100, "service ACCESS off")]
    [InlineData(100, "process ACCESS stranded", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(256, "process ACCESS hung", Traits = [Tier.Name, Tier.Sweeps])]
    public void AnOutageOfAllServicesPagesWithBoundedSeries(int count, string fault)
    {
        using var cluster = Start(count, [], out var polled);
        Assert.Equal(count, polled.Analysis.Clients.Requests.Measured.Length);
        Assert.InRange(CountSeries(), 1, 373 + (2 * count));

        SimulatorCommands.Execute(cluster, fault);
        polled.Run(170);

        Assert.Contains(polled.Analysis.Paging.Open, page => page.Key.Kind == PageKind.AllClientsFail);
        Assert.InRange(CountSeries(), 1, 500 + (2 * count));

        int CountSeries() => Regex.Count(polled.Page, "(?m)^clustermgr_");
    }

    [Fact]
    public void StartingDeadServicesOneByOneOpensNoPage()
    {
        using var cluster = Start(30, [], out var polled);
        SimulatorCommands.Execute(cluster, "service ACCESS off");
        polled.Run(120);
        var open = polled.Analysis.Paging.Open.Select(page => page.Key).ToList();
        Assert.NotEmpty(open);

        for (var index = 1; index <= 30; index++)
        {
            cluster.State.Services[^index] = new("ACCESS", cluster.State.Services[^index].Host, "z0");
            polled.Run(5);
            Assert.Empty(polled.Analysis.Paging.Open.Select(page => page.Key).Except(open));
        }
        polled.Run(120);
        Assert.Empty(polled.Analysis.Paging.Open);
    }

    /// <summary>DNS lists a replaced pod for 60 s, and the next lookup can be 30 s later.</summary>
    [Fact]
    public void PodsBehindADnsNamePageOnlyIfTheyStayListed()
    {
        var names = Parse(["dns+http://access.test:9500"]).Config!.Clusters[0].AccessSources;
        using var cluster = Start(2, names, out var polled);

        SimulatorCommands.Execute(cluster, "service ACCESS off");

        polled.Run(95);
        Assert.Empty(polled.Analysis.Paging.Open);
        Assert.Empty(ListHistory());
        polled.Run(45);
        Assert.NotEmpty(polled.Analysis.Paging.Open);
        Assert.Single(ListHistory());

        IEnumerable<object> ListHistory()
        {
            polled.Registry.Clusters.Single().Publication.Publish(AlertList.None, isPreview: false);
            return polled.Registry.Incidents.List();
        }
    }

    [Fact]
    public void AListOfAThousandServicesIsRefused() =>
        Assert.Contains(
            "has 1000 entries; list at most 256",
            Assert.Single(Parse(GetAddresses(1000).Select(address => $"http://{address}:9500")).Errors),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(100, 100, "")]
    [InlineData(1000, 0, "\"access.test\" has 1000 addresses; the limit is 256")]
    public async Task ADnsNameMayHaveAsManyServicesAsAList(int count, int found, string failure)
    {
        var lookup = new DnsLookup(
            () => ResolverSettings.Parse("nameserver 127.0.0.1"),
            (_, _) => Task.FromResult(GetAddresses(count).Select(IPAddress.Parse).ToArray())
        );
        var source = Parse(["dns+http://access.test:9500"]).Config!.Clusters[0].AccessSources[0];

        var answer = await lookup.ResolveAsync(source, [], "/etc/hosts", TestContext.Current.CancellationToken);

        Assert.Equal((found, failure), (answer.Members.Length, answer.Failure));
    }

    private static SimulatedCluster Start(int count, ImmutableArray<MemberSource> names, out PollingFixture polled)
    {
        var clock = new ManualClock();
        var urls = GetAddresses(count).Select(address => $"http://{address}:9500").ToList();
        var cluster = new SimulatedCluster(new(), clock);
        cluster.State.Services.AddRange(urls.Select(url => new SimulatedService("ACCESS", url, "z0")));
        var config = StatusCliFixture.Config(cluster) with
        {
            Access = [.. urls.Select(url => new Uri(url))],
            AccessSources = names,
        };
        polled = new(transport: _ => new SimulatorHandler([cluster], clock), clock: clock)
        {
            Config = new() { Clusters = [config] },
        };
        SimulatorCommands.Execute(cluster, "traffic 10");
        polled.Start().Run(60);
        return cluster;
    }

    private ConfigResult Parse(IEnumerable<string> access) =>
        folder.Parse($"clusters: [{{ name: prod, members: [http://a:9998], access: [{string.Join(", ", access)}] }}]");

    private static IEnumerable<string> GetAddresses(int count) =>
        Enumerable.Range(0, count).Select(index => $"10.5.{index / 250}.{1 + (index % 250)}");
}
