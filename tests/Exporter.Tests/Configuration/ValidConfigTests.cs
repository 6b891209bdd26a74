using Clustermgr.Formatting;

namespace ClustermgrExporter.Tests.Configuration;

public sealed class ValidConfigTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    private ExporterConfig Valid(string yaml)
    {
        var result = folder.Parse(yaml);
        Assert.Empty(result.Errors);
        return result.Config!;
    }

    private ClusterConfig ValidCluster(string settings) =>
        Assert.Single(Valid($"clusters:\n- name: a\n  members: [https://h:9998]\n  {settings}\n").Clusters);

    [Fact]
    public void YamlSettingsAreLoadedIntoTheConfig()
    {
        var config = Valid(
            """
            poll_interval: 1m30s
            timeout: 500ms
            task_interval: 1h
            disk_interval: 100ms
            service_interval: 2m
            stale_after: 7
            max_body_bytes: 64KiB
            clusters:
            - name: "prod z0"
              members: [http://10.0.0.1:9998, { name: second, url: "https://[::1]:443" }]
              tasks: { disk_repair: enabled, balance: disabled }
            - { name: other, members: [http://CM-1.example:9998/] }
            """
        );
        Assert.Equal(TimeSpan.FromSeconds(90), config.PollInterval);
        Assert.Equal(TimeSpan.FromMilliseconds(500), config.Timeout);
        Assert.Equal(TimeSpan.FromHours(1), config.TaskInterval);
        Assert.Equal(TimeSpan.FromMilliseconds(100), config.DiskInterval);
        Assert.Equal(TimeSpan.FromMinutes(2), config.ServiceInterval);
        Assert.Equal(7, config.StaleAfter);
        Assert.Equal(65536, config.MaxBodyBytes);
        Assert.Equal(["prod z0", "other"], config.Clusters.Select(cluster => cluster.Name));
        Assert.Equal(
            [("10.0.0.1:9998", "http://10.0.0.1:9998/"), ("second", "https://[::1]/")],
            config.Clusters[0].Members.Select(member => (member.Name, member.Url.AbsoluteUri))
        );
        Assert.Equal(443, config.Clusters[0].Members[1].Url.Port);
        Assert.Equal("CM-1.example:9998", Assert.Single(config.Clusters[1].Members).Name);
        Assert.Equal([new("balance", false), new("disk_repair", true)], config.Clusters[0].Tasks);
        Assert.All(config.Clusters, cluster => Assert.False(cluster.Role is LoneSidecar));
        Assert.All(config.Clusters, cluster => Assert.Null(cluster.Secret));
        Assert.All(config.Clusters, cluster => Assert.Null(cluster.Tls));
    }

    [Fact]
    public void AnchorsAliasesAndMergeKeysStandForTheirValues()
    {
        var config = Valid(
            """
            task_interval: &often 20s
            disk_interval: *often
            clusters:
            - &first { name: a, members: [http://h:9998], tasks: { balance: disabled } }
            - { <<: *first, name: b, members: [http://i:9998] }
            """
        );

        Assert.Equal(TimeSpan.FromSeconds(20), config.DiskInterval);
        Assert.Equal(
            ["a h:9998", "b i:9998"],
            config.Clusters.Select(cluster => $"{cluster.Name} {cluster.Members[0].Name}")
        );
        Assert.Equal([new("balance", false)], config.Clusters[1].Tasks);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("when: unscraped", false)]
    [InlineData("unscraped_after: 5m", false)]
    [InlineData("unscraped_after: 5m, when: always", true)]
    public void AlertsAreAlwaysSentUnlessTheSiteAsksForAFallback(string settings, bool isAlways) =>
        Assert.Equal(
            isAlways,
            folder
                .Parse(
                    $"clusters: [{{ name: a, beside: http://h:9998 }}]\nalerting: {{ alertmanagers: [{{ url: http://am }}], {settings} }}"
                )
                .Alerting!.SendAlways
        );

    [Theory]
    [InlineData("http://10.0.0.1:9998", "10.0.0.1:9998")]
    [InlineData("http://127.0.0.1:9998", "MACHINE:9998")]
    [InlineData("{ name: cm-1, url: 'http://127.0.0.1:9998' }", "cm-1")]
    public void BesideKeyConfiguresASidecarForOneMember(string beside, string name)
    {
        var cluster = Assert.Single(Valid($"clusters: [{{ name: a, beside: {beside} }}]").Clusters);
        Assert.True(cluster.Role is LoneSidecar);
        Assert.Equal(
            name.Replace("MACHINE", Environment.MachineName, StringComparison.Ordinal),
            Assert.Single(cluster.Members).Name
        );
    }

    [Fact]
    public void OmittedSettingsHaveTheirDocumentedDefaults()
    {
        var config = Valid("clusters: [{ name: a, members: [http://h:9998] }]");
        Assert.Equal(
            ("5s", "3s", "30s", "1m", "1m", 3, 8388608),
            (
                DurationText.Format(config.PollInterval),
                DurationText.Format(config.Timeout),
                DurationText.Format(config.TaskInterval),
                DurationText.Format(config.DiskInterval),
                DurationText.Format(config.ServiceInterval),
                config.StaleAfter,
                config.MaxBodyBytes
            )
        );
    }

    [Theory]
    [InlineData("auth: { secret_file: secret }")]
    [InlineData("auth: { secret_file: secret-without-newline }")]
    [InlineData("auth: { secret_file: folder/../secret }")]
    [InlineData("auth: { secret_env: CM_SECRET }")]
    public void SecretIsLoadedWithoutItsTrailingNewline(string auth) =>
        Assert.Equal(ConfigFolder.SecretText, ValidCluster(auth).Secret!.Reveal());

    [Fact]
    public void ConfigToStringDoesNotRevealTheSecret()
    {
        var config = Valid("clusters: [{ name: a, members: [http://h:9998], auth: { secret_file: secret } }]");
        Assert.DoesNotContain(ConfigFolder.SecretText, $"{config} {config.Clusters[0]}", StringComparison.Ordinal);
    }

    [Fact]
    public void TlsPathsAreRelativeToTheConfigFile()
    {
        var tls = ValidCluster(
            "tls: { ca_file: client.pem, cert_file: client.pem, key_file: client.key, server_name: cm, "
                + "insecure_skip_verify: true }"
        ).Tls!;
        var certificate = folder.PathOf("client.pem");
        var key = folder.PathOf("client.key");
        Assert.Equal(
            new TlsConfig(certificate, certificate, key, "cm", true),
            tls with
            {
                Digest = "",
                Validity = null,
            }
        );
        Assert.Equal(2036, tls.Validity?.ExpiresAt.Year);
    }

    [Fact]
    public void CombinedPemFileWorksAsBothCertificateAndKey()
    {
        string[] parts = ["client.pem", "client.key"];
        folder.Write("both.pem", string.Join('\n', parts.Select(part => File.ReadAllText(folder.PathOf(part)))));
        Assert.NotNull(ValidCluster("tls: { cert_file: both.pem, key_file: both.pem }").Tls);
    }

    [Fact]
    public void CanaryConfigNeedsOnlyAnAccessServiceUrl()
    {
        var canary = ValidCluster("canary: { access: [http://access.example.com:9500] }").Canary!;
        Assert.Equal(
            ("access.example.com:9500", TimeSpan.FromSeconds(30), 4096),
            (canary.Access[0].Name, canary.Interval, canary.Size)
        );
    }

    [Fact]
    public void TimeoutEqualToThePollIntervalCausesNoWarning() =>
        Assert.Empty(folder.WarningsOf("timeout: 5s\nclusters: [{ name: a, members: [http://h:9998] }]"));
}
