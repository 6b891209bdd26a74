using System.Collections.Concurrent;
using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Discovery;

/// <summary>Tests the periodic resolution of members' DNS names, on a clock that the test advances.</summary>
public sealed class MemberDiscoveryTests : IAsyncDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly ConcurrentDictionary<string, DnsAnswer> _dns = new();
    private readonly ConcurrentQueue<string> _lookups = new();
    private readonly RecordedLog _log = new();
    private readonly MemberDiscovery _discovery;
    private readonly Dictionary<string, TaskCompletionSource> _hanging = [];
    private ImmutableArray<IPEndPoint> _servers = [];
    private int _applied;

    public MemberDiscoveryTests() =>
        _discovery = new(
            async (source, servers, _, ct) =>
            {
                _servers = servers;
                _lookups.Enqueue(source.Name);
                if (!_dns.TryGetValue(source.Name, out var answer))
                {
                    // Simulate a DNS server that is hung until the test releases it.
                    await _hanging[source.Name].Task.WaitAsync(ct);
                    answer = _dns[source.Name];
                }
                return answer;
            },
            () =>
            {
                Interlocked.Increment(ref _applied);
                return Task.CompletedTask;
            },
            _time,
            _log.Logger
        );

    public ValueTask DisposeAsync() => _discovery.DisposeAsync();

    [Fact]
    public async Task DnsChangesToSeveralNamesAreAppliedInOneReload()
    {
        _dns["a"] = Answer("a", 1, 2, 3);
        _dns["b"] = Answer("b", 4);
        Assert.Equal(["10.0.0.1:9998", "10.0.0.2:9998", "10.0.0.3:9998", "10.0.0.4:9998"], await ExpandAsync("a", "b"));
        Assert.Equal(["a", "b"], _lookups.Order());
        _dns["a"] = Answer("a", 1, 2, 7);
        _dns["b"] = Answer("b", 5);
        Advance(30);
        await Wait.UntilAsync(() => _applied == 1);
        Assert.Contains("Information: dns+http://b:9998 stands for 10.0.0.5:9998", _log.Lines);
        Assert.Equal(["10.0.0.1:9998", "10.0.0.2:9998", "10.0.0.7:9998", "10.0.0.5:9998"], await ExpandAsync("a", "b"));
        // The scheduler skips a tick that comes while the previous refresh is still ending.
        await Wait.UntilAsync(() => _lookups.Count(name => name == "a") >= 3, () => Advance(30));
        Assert.Equal(1, _applied);
    }

    [Fact]
    public async Task AnAccessServiceThatDnsNoLongerListsIsDropped()
    {
        var config = new ExporterConfig
        {
            Clusters =
            [
                PollingFixture.Cluster("prod", "abc") with
                {
                    AccessSources = [MemberSource.Parse("dns+http://a:9998").Result!],
                },
            ],
        };
        _dns["a"] = Answer("a", 1, 2);
        Assert.Equal(["10.0.0.1", "10.0.0.2"], await ListAsync());

        _dns["a"] = Answer("a", 2);
        await Wait.UntilAsync(() => _applied == 1, () => Advance(30));

        Assert.Equal(["10.0.0.2"], await ListAsync());

        async Task<IEnumerable<string>> ListAsync() =>
            (await _discovery.ExpandAsync(config)).Clusters[0].Access.Select(url => url.Host);
    }

    [Fact]
    public async Task FailedLookupKeepsTheLastMembersAndIsLoggedOnce()
    {
        _dns["cm"] = Answer("cm", 1, 2);
        await ExpandAsync("cm");
        _dns["cm"] = DnsAnswer.FromFailure("the DNS query timed out");
        await Wait.UntilAsync(() => _lookups.Count > 5, () => Advance(30));
        Assert.Equal(1, _discovery.Failing);
        Assert.Equal(["10.0.0.1:9998", "10.0.0.2:9998"], await ExpandAsync("cm"));
        Assert.Equal(
            [
                "Warning: dns+http://cm:9998 does not resolve: the DNS query timed out; its previous members are kept: 10.0.0.1:9998, 10.0.0.2:9998, retrying every 30 s",
            ],
            _log.Lines.Where(line => line.StartsWith("Warning", StringComparison.Ordinal))
        );
        _dns["cm"] = Answer("cm", 1, 2);
        await Wait.UntilAsync(() => _discovery.Failing == 0, () => Advance(30));
        Assert.Contains("Information: dns+http://cm:9998 resolves again", _log.Lines);
        Assert.Equal((0, 0), (_discovery.Failing, _applied));
    }

    [Fact]
    public async Task HungLookupDelaysStartupByFiveSecondsAndBlocksNoOtherName()
    {
        _dns["good"] = Answer("good", 1);
        _hanging["hangs"] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var starting = ExpandAsync("good", "hangs");
        await LoggedAsync("Information: dns+http://good:9998 stands for 10.0.0.1:9998");
        await WaitForLookupsAsync("hangs", 1);
        Assert.False(starting.IsCompleted);
        Advance(5);
        Assert.Equal(["10.0.0.1:9998", "hangs:9998"], await starting);
        Advance(25);
        await WaitForLookupsAsync("good", 2);

        // The hung lookup finally completes, and the refresh that was waiting for it applies the result.
        _dns["hangs"] = Answer("hangs", 9);
        _hanging["hangs"].SetResult();
        await LoggedAsync("Information: dns+http://hangs:9998 stands for 10.0.0.9:9998");
        await Wait.UntilAsync(() => _applied == 1);
        Assert.Equal(["10.0.0.1:9998", "10.0.0.9:9998"], await ExpandAsync("good", "hangs"));
    }

    [Fact]
    public async Task NewDnsServersAreQueriedAtOnceAndOldMembersStayUntilTheyRespond()
    {
        _dns["cm"] = Answer("cm", 1);
        await ExpandAsync("cm");
        _dns["cm"] = DnsAnswer.FromFailure("the DNS query timed out");
        var config = Config("cm") with { DnsServers = [new(IPAddress.Loopback, 8600)] };
        var expanded = await _discovery.ExpandAsync(config);
        Assert.Equal([new(IPAddress.Loopback, 8600)], _servers);
        Assert.Equal("10.0.0.1:9998", expanded.Clusters[0].Members.Single().Name);

        // If the new configuration is rejected, the previous DNS servers are used again.
        _dns["cm"] = Answer("cm", 5);
        _discovery.RetainOnly(Config("cm"));
        await WaitForLookupsAsync("cm", 3);
        Assert.Empty(_servers);
        Advance(30);
        await Wait.UntilAsync(() => _applied == 1); // the response of the previous servers is applied
    }

    [Fact]
    public async Task FreshlyResolvedAddressTakesPrecedenceOverAStaleOneOfAnotherCluster()
    {
        _dns["a"] = Answer("a", 1);
        _dns["b"] = Answer("b", 2);
        await ExpandAsync("a", "b");
        // Cluster a has lost a pod, and cluster b has reused its IP address.
        _dns["a"] = DnsAnswer.FromFailure("nobody");
        _dns["b"] = Answer("b", 1, 2);
        Advance(30);
        await LoggedAsync("Information: dns+http://b:9998 stands for 10.0.0.1:9998, 10.0.0.2:9998");
        await Wait.UntilAsync(() => _discovery.Failing == 1);
        Assert.Equal(["a:9998", "10.0.0.1:9998", "10.0.0.2:9998"], await ExpandAsync("a", "b"));
    }

    [Fact]
    public async Task RemovedNamesAreNoLongerResolvedAndAddedNamesAre()
    {
        _dns["a"] = Answer("a", 1);
        _dns["b"] = Answer("b", 2);
        await ExpandAsync("a");
        await ExpandAsync("b");
        _discovery.RetainOnly(Config("b"));
        Advance(30);
        await WaitForLookupsAsync("b", 2);
        Assert.Equal(1, _lookups.Count(name => name == "a"));
        Assert.Equal(0, _discovery.Failing);
        _discovery.RetainOnly(Config());
        Assert.Null(_discovery.Failing);
    }

    [Fact]
    public async Task CachedHostAddressIsDroppedWhenItsDnsNameIsRemoved()
    {
        const string Host = "cm-1.service.test";
        var names = new NameResolver(_ => Task.FromResult<IPAddress[]>([IPAddress.Parse("10.0.0.2")]));
        _dns["a"] = new([Source("a").CreateMember(Host, 9998)!]);
        await ExpandAsync("a");
        NameResolver.Override(Host, [IPAddress.Parse("10.0.0.1")]);
        Assert.Equal(
            "10.0.0.1",
            $"{Assert.Single(await names.ResolveAsync(Host, TestContext.Current.CancellationToken))}"
        );
        _discovery.RetainOnly(Config());
        Assert.Equal(
            "10.0.0.2",
            $"{Assert.Single(await names.ResolveAsync(Host, TestContext.Current.CancellationToken))}"
        );
    }

    private async Task<string[]> ExpandAsync(params string[] names)
    {
        var config = await _discovery
            .ExpandAsync(Config(names))
            .WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        return [.. config.Clusters.SelectMany(cluster => cluster.Members).Select(member => member.Name)];
    }

    private static ExporterConfig Config(params string[] names) =>
        new()
        {
            Clusters =
            [
                .. names.Select(name => new ClusterConfig
                {
                    Name = name,
                    Members = [],
                    Sources = [Source(name)],
                }),
            ],
        };

    private static MemberSource Source(string name) => MemberSource.Parse($"dns+http://{name}:9998").Result!;

    private static DnsAnswer Answer(string name, params int[] hosts) =>
        new([.. hosts.Select(host => Source(name).CreateMember($"10.0.0.{host}", 9998)!)]);

    private void Advance(int seconds) => _time.Advance(TimeSpan.FromSeconds(seconds));

    private Task WaitForLookupsAsync(string name, int times) =>
        Wait.UntilAsync(() => _lookups.Count(asked => asked == name) == times);

    private Task LoggedAsync(string line) => Wait.UntilAsync(() => _log.Lines.Contains(line));
}
