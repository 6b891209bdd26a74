using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Tests.Discovery;

/// <summary>Tests DNS lookups against a test name server on a real socket.</summary>
public sealed class DnsLookupTests : IDisposable
{
    private const string TimedOut = "the DNS query timed out";
    private const int MaxTries = 20;

    private readonly DnsServer _dns = new();
    private readonly Dictionary<string, string[]> _hosts = [];
    private ImmutableArray<IPEndPoint> _servers = [];
    private string? _known;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public void Dispose() => _dns.Dispose();

    [Fact]
    public async Task ResolvedAddressesBecomeSortedDistinctMembers()
    {
        _dns.SetAddresses("cm.prod.test", 60, "10.0.0.10", "10.0.0.9", "fd00::2", "10.0.0.9");
        var answer = await ResolveAsync("dns+http://cm.prod.test:9998");
        Assert.True(answer.Failure == "", answer.Failure);
        Assert.Equal(
            ["10.0.0.9:9998", "10.0.0.10:9998", "[fd00::2]:9998"],
            answer.Members.Select(member => member.Name)
        );
        Assert.Equal(new Uri("http://[fd00::2]:9998"), answer.Members[2].Url);
    }

    [Fact]
    public async Task SrvRecordsBecomeMembersWithTheirPorts()
    {
        _dns.SetServices("_cm._tcp.test", 5, "cm-2.test.:9998", "cm-1.test:9999", "cm-1.test:9998", ".:0");
        var answer = await ResolveAsync("dns+srv+https://_cm._tcp.test/z0/");
        Assert.True(answer.Failure == "", answer.Failure);
        Assert.Equal(
            ["cm-1.test:9998/z0", "cm-1.test:9999/z0", "cm-2.test:9998/z0"],
            answer.Members.Select(member => member.Name)
        );
        Assert.Equal(new Uri("https://cm-1.test:9998/z0"), answer.Members[0].Url);
        Assert.Equal(["SRV _cm._tcp.test."], _dns.Asked.Distinct());
    }

    [Fact]
    public async Task CnameRecordIsFollowed()
    {
        _dns.SetAlias("cm.test", 7, "real.test");
        _dns.SetAddresses("real.test", 300, "10.0.0.1");
        var answer = await ResolveAsync("dns+http://cm.test:9998");
        Assert.Equal(["10.0.0.1:9998"], answer.Members.Select(member => member.Name));
    }

    [Fact]
    public async Task ShortNameResolvesInTheFirstMatchingSearchDomain()
    {
        _dns.SetAddresses("cm.svc.local", 60, "10.0.0.1");
        _dns.SetAddresses("cm.local", 60, "10.0.0.2");
        var answer = await ResolveAsync("dns+http://cm:9998", "default.svc.local", "svc.local", "local");
        Assert.Equal(["10.0.0.1:9998"], answer.Members.Select(member => member.Name));
        Assert.DoesNotContain("A cm.local.", _dns.Asked);
    }

    [Fact]
    public async Task ServerFailureDoesNotFallThroughToTheNextSearchDomain()
    {
        _dns.SetAddresses("cm.local", 60, "10.0.0.2");
        _dns.Fault = DnsFault.ServerFailure;
        var answer = await ResolveAsync("dns+http://cm:9998", "svc.local", "local");
        Assert.Equal("the DNS server fails: ServerFailure", answer.Failure);
        Assert.DoesNotContain("A cm.local.", _dns.Asked);
    }

    [Theory]
    [InlineData(DnsFault.Silent, TimedOut)]
    [InlineData(DnsFault.ServerFailure, "the DNS server fails: ServerFailure")]
    [InlineData(DnsFault.Garbage, "the DNS server's answer cannot be read: *")]
    [InlineData(DnsFault.HalfMessage, "*")]
    public async Task TimeoutOrInvalidDnsResponseFailsWithAReason(DnsFault fault, string failure)
    {
        _dns.SetAddresses("cm.test", 60, "10.0.0.1");
        _dns.Fault = fault;
        var answer = await ResolveAsync("dns+http://cm.test:9998");
        Assert.Empty(answer.Members);
        Assert.StartsWith(failure.TrimEnd('*'), answer.Failure, StringComparison.Ordinal);
        Assert.NotEqual("", answer.Failure);

        _dns.Fault = DnsFault.None;
        Assert.Equal("", (await ResolveAsync("dns+http://cm.test:9998")).Failure);
    }

    [Fact]
    public async Task TruncatedUdpResponseIsRetriedOverTcp()
    {
        _dns.SetAddresses("cm.test", 60, [.. Enumerable.Range(1, 64).Select(i => $"10.0.0.{i}")]);
        _dns.Fault = DnsFault.Truncation;
        Assert.Equal(64, (await ResolveAsync("dns+http://cm.test:9998")).Members.Length);
    }

    [Fact]
    public async Task LookupFailsWithNoRecordsTooManyRecordsOrInvalidTargets()
    {
        _dns.SetAddresses("empty.test", 60);
        _dns.SetAddresses("crowd.test", 60, [.. Enumerable.Range(1, 65).Select(i => $"10.0.0.{i}")]);
        _dns.SetServices("odd.test", 60, "a\"b:9998");
        _dns.SetServices("zero.test", 60, "cm-1.test:0");
        Assert.Equal("\"none.test\" has no addresses (no such name)", await FailureAsync("dns+http://none.test:9998"));
        Assert.Equal(
            "\"empty.test\" has no addresses (no records of that type)",
            await FailureAsync("dns+http://empty.test:1")
        );
        Assert.Equal("\"crowd.test\" has 65 addresses; the limit is 64", await FailureAsync("dns+http://crowd.test:1"));
        Assert.Equal(
            "\"empty.test\" has no SRV records (no records of that type)",
            await FailureAsync("dns+srv+http://empty.test")
        );
        Assert.EndsWith(
            "which is not a member's address",
            await FailureAsync("dns+srv+http://odd.test"),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "which is not a member's address",
            await FailureAsync("dns+srv+http://zero.test"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task LookupFallsBackToTheSystemResolverWhenDnsLacksTheName()
    {
        _hosts["cm"] = ["10.0.0.3", "10.0.0.1"];
        var answer = await ResolveAsync("dns+http://cm:9998", "local");
        Assert.Equal(["10.0.0.1:9998", "10.0.0.3:9998"], answer.Members.Select(member => member.Name));
        Assert.Equal(
            ["A cm.local.", "A cm."],
            _dns.Asked.Where(asked => asked.StartsWith("A ", StringComparison.Ordinal)).Distinct()
        );
    }

    [Fact]
    public async Task ResolvedNameIsReusedWithoutTryingOtherSearchDomains()
    {
        _dns.SetAddresses("cm.svc.local", 60, "10.0.0.1");
        _dns.SetAddresses("cm.local", 60, "10.0.0.2");
        _hosts["cm"] = ["10.0.0.3"];
        _known = (await ResolveAsync("dns+http://cm:9998", "svc.local", "local")).Name;
        Assert.Equal("cm.svc.local.", _known);
        _dns.SetAddresses("cm.svc.local", 60); // no pod is ready
        var answer = await ResolveAsync("dns+http://cm:9998", "svc.local", "local");
        Assert.Equal("\"cm.svc.local\" has no addresses (no records of that type)", answer.Failure);
        Assert.DoesNotContain("A cm.local.", _dns.Asked);
    }

    [Fact]
    public async Task TooManyAddressesFailWithoutTryingOtherSearchDomains()
    {
        _dns.SetAddresses("cm.svc.local", 60, [.. Enumerable.Range(1, 65).Select(i => $"10.0.0.{i}")]);
        _dns.SetAddresses("cm.local", 60, "10.0.1.2");
        _hosts["cm"] = [.. Enumerable.Range(1, 65).Select(i => $"10.0.0.{i}")];
        var answer = await ResolveAsync("dns+http://cm:9998", "svc.local", "local");
        Assert.Equal("\"cm.svc.local\" has 65 addresses; the limit is 64", answer.Failure);
        var system = await ResolveAsync("dns+http://cm:9998", "nowhere.local");
        Assert.Equal("\"cm\" has 65 addresses; the limit is 64", system.Failure);
    }

    [Fact]
    public async Task ConfiguredDnsServersDisableTheSystemResolverFallback()
    {
        _hosts["cm"] = ["10.0.0.3"];
        _servers = [_dns.EndPoint];
        Assert.Equal("\"cm\" has no addresses (no such name)", await FailureAsync("dns+http://cm:9998"));
    }

    /// <summary>With Consul, for example, the system resolver cannot resolve the SRV targets.</summary>
    [Fact]
    public async Task ConfiguredDnsServersAlsoResolveSrvTargets()
    {
        _dns.SetServices("_cm._tcp.consul.test", 5, "cm-1.node.consul.test:9998");
        _dns.SetAddresses("cm-1.node.consul.test", 5, "10.0.0.7");
        _servers = [_dns.EndPoint];

        var member = Assert.Single((await ResolveAsync("dns+srv+http://_cm._tcp.consul.test")).Members);

        Assert.Equal("cm-1.node.consul.test:9998", member.Name);
        Assert.Equal([IPAddress.Parse("10.0.0.7")], await new NameResolver().ResolveAsync(member.Url.Host, Ct));
    }

    [Fact]
    public async Task Ipv4MappedAddressIsTreatedAsTheIpv4Address()
    {
        _dns.SetAddresses("cm.test", 60, "10.0.0.1", "::ffff:10.0.0.1");
        var answer = await ResolveAsync("dns+http://cm.test:9998");
        Assert.Equal(["10.0.0.1:9998"], answer.Members.Select(member => member.Name));
    }

    [Fact]
    public async Task CancelledLookupThrowsInsteadOfReportingATimeout()
    {
        _dns.Fault = DnsFault.Silent;
        var lookup = new DnsLookup(() => new([_dns.EndPoint], []), (_, _) => Task.FromResult<IPAddress[]>([]));
        using var stop = new CancellationTokenSource();
        var resolving = lookup.ResolveAsync(MemberSource.Parse("dns+http://cm.test:1").Result!, [], null, stop.Token);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => resolving);
    }

    private async Task<string> FailureAsync(string source) => (await ResolveAsync(source)).Failure;

    private async Task<DnsAnswer> ResolveAsync(string source, params string[] search)
    {
        var lookup = new DnsLookup(
            () => new([_dns.EndPoint], [.. search]),
            (host, _) =>
                _hosts.TryGetValue(host, out var addresses)
                    ? Task.FromResult(addresses.Select(IPAddress.Parse).ToArray())
                    : throw new SocketException((int)SocketError.HostNotFound)
        );
        var asked = MemberSource.Parse(source).Result!;
        // The DNS client's timeout follows the real clock, so a busy machine can make it miss a response.
        for (var tries = _dns.Fault is DnsFault.Silent or DnsFault.HalfMessage ? 1 : MaxTries; ; tries--)
        {
            var answer = await lookup.ResolveAsync(asked, _servers, _known, Ct).WaitAsync(TimeSpan.FromMinutes(2), Ct);
            if (answer.Failure != TimedOut || tries == 1)
            {
                return answer;
            }
        }
    }
}
