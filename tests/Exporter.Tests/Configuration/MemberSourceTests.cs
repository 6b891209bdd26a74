namespace ClustermgrExporter.Tests.Configuration;

/// <summary>Tests dns+http:// and dns+srv+http:// entries in a cluster's member list.</summary>
public sealed class MemberSourceTests
{
    [Theory]
    [InlineData("dns+http://clustermgr.prod.svc:9998", "dns+http://clustermgr.prod.svc:9998")]
    [InlineData("DNS+HTTP://CM.prod:9998/", "dns+http://cm.prod:9998")]
    [InlineData("dns+https://cm:9998/z0/", "dns+https://cm:9998/z0")]
    [InlineData("dns+http://cm.prod.:9998", "dns+http://cm.prod.:9998")]
    [InlineData("dns+srv+http://_clustermgr._tcp.prod.svc", "dns+srv+http://_clustermgr._tcp.prod.svc")]
    [InlineData("dns+srv+https://cm.service.consul/a", "dns+srv+https://cm.service.consul/a")]
    public void DnsMemberUrlIsParsedAndNormalized(string text, string expected)
    {
        var config = Read($"members: ['{text}']").Config!;
        Assert.Empty(config.Clusters[0].Members);
        Assert.Equal(expected, config.Clusters[0].Sources.Single().ToString());
    }

    [Fact]
    public void SingleDnsUrlFlagConfiguresAWholeClusterAndNotASidecar()
    {
        var source = new UrlSource([new("dns+http://cm:9998", "--clustermgr.url", ByFlag: true)], "node-7");
        var cluster = source.Load(new Dictionary<string, string>()).Config!.Clusters.Single();
        Assert.False(cluster.Role is LoneSidecar);
        Assert.Equal("dns+http://cm:9998", $"{cluster.Sources.Single()}");

        var named = source with { Settings = new() { ["member"] = new("a", "--clustermgr.member", ByFlag: true) } };
        Assert.Equal(
            ["--clustermgr.member names one member, and a DNS name can resolve to several; remove it"],
            named.Load(new Dictionary<string, string>()).Errors
        );
    }

    [Theory]
    [InlineData("[10.0.0.53, '[fd00::53]:8600', 127.0.0.1:5353]", "10.0.0.53:53 [fd00::53]:8600 127.0.0.1:5353")]
    [InlineData("[]", "")]
    public void DnsServersAreParsedWithPort53AsDefault(string servers, string expected) =>
        Assert.Equal(expected, string.Join(' ', Read("members: ['http://a:9998']", servers).Config!.DnsServers));

    private static ConfigResult Read(string members, string? servers = null) =>
        ConfigLoader.Parse(
            $"clusters:\n- name: a\n  {members}\n" + (servers is null ? "" : $"dns_servers: {servers}\n"),
            "exporter.yaml",
            "/",
            new Dictionary<string, string>()
        );
}
