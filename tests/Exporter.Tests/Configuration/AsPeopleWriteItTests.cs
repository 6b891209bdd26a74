namespace ClustermgrExporter.Tests.Configuration;

/// <summary>Tests the configuration loader with typical artifacts of editors and copy-and-paste.</summary>
public sealed class AsPeopleWriteItTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    private const string Cluster = "clusters: [{ name: a, members: [http://h:9998] }]";

    [Theory]
    [InlineData("scheduler_interval: 0s")]
    [InlineData("scheduler_interval: 0m")]
    [InlineData("volume_scan_interval: 0m")]
    [InlineData("alerting: { alertmanagers: [{ url: 'http://am:9093' }], unscraped_after: 0s }")]
    public void ZeroDurationIsAcceptedWithAUnit(string setting) =>
        Assert.Empty(folder.ErrorsOf($"{setting}\n{Cluster}\n"));

    [Theory]
    [InlineData("${CM_SECRET}-1", ConfigFolder.SecretText + "-1", "")]
    [InlineData("$CM_EMPTY", "", "")]
    [InlineData("5$ or $$DC", "5$ or $DC", "")]
    [InlineData(
        "${DC}",
        "${DC}",
        "names the variable DC of the environment, which is not set; write $$ for a dollar sign"
    )]
    public void ExternalLabelsExpandEnvironmentVariablesAsInPrometheus(string text, string value, string warning)
    {
        var read = folder.Parse(
            $"alerting: {{ alertmanagers: [{{ url: 'http://am:9093' }}], external_labels: {{ dc: '{text}' }} }}\n{Cluster}"
        );

        Assert.Equal(value, read.Alerting?.ExternalLabels["dc"]);
        Assert.Empty(read.Errors);
        Assert.Equal(
            warning.Length == 0 ? [] : [$"exporter.yaml:1: alerting.external_labels {warning}"],
            read.Warnings
        );
    }

    [Theory]
    [InlineData("True", true)]
    [InlineData("TRUE", true)]
    [InlineData("False", false)]
    public void CapitalizedYamlBooleansAreAccepted(string text, bool value)
    {
        var read = folder.Parse(
            $"clusters: [{{ name: a, members: [https://h:9998], tls: {{ insecure_skip_verify: {text} }} }}]"
        );

        Assert.Equal(value, read.Config!.Clusters[0].Tls!.InsecureSkipVerify);
        Assert.Empty(read.Errors);
    }

    [Theory]
    [InlineData("http://[fe80::1%eth0]:9998")]
    [InlineData("http://[fe80::1%25eth0]:9998")]
    public void MemberUrlMayHaveAnIpv6ZoneId(string url) =>
        Assert.Equal("fe80::1%eth0", MemberUrl.Parse(url).Result?.Url.IdnHost);

    [Fact]
    public void ClusterNameMayContainAZeroWidthJoiner() =>
        Assert.Equal(
            "\u0915\u094d\u200d\u0937",
            folder
                .Parse(Cluster.Replace("name: a", "name: \u0915\u094d\u200d\u0937", StringComparison.Ordinal))
                .Config!.Clusters[0]
                .Name
        );

    [Theory]
    [InlineData("clusters:\n\u00a0\u00a0- name: a\n", 2)]
    [InlineData("# \u00a0 may stay in a comment\ntimeout:\u00a03s\n", 2)]
    [InlineData("clusters:\n  -\u00a0name: a\n", 2)]
    public void NoBreakSpaceIsReportedWithItsLineNumber(string yaml, int line) =>
        Assert.Equal(
            [
                $"{line}: has a no-break space (U+00A0) where YAML needs a blank, as text from a web page does; type "
                    + "the blank again",
            ],
            folder.ErrorsOf(yaml)
        );

    [Fact]
    public void FullWidthColonIsReportedWithItsLineNumber() =>
        Assert.Equal(
            ["2: has \uff1a (U+FF1A), which only looks like the sign that YAML needs; type it again"],
            folder.ErrorsOf("clusters:\n- name\uff1a a\n  members: []\n")
        );

    [Fact]
    public void InvalidUtf8IsReportedWithItsLineNumber()
    {
        File.WriteAllBytes(folder.PathOf("latin1.yaml"), [.. "a: 1\nb: "u8, 0xfc, .. "\n"u8]);

        Assert.Equal(
            $"{folder.PathOf("latin1.yaml")}: is not UTF-8 text (line 2); save it as UTF-8; name a configuration file, "
                + "exporter.example.yaml shows all keys",
            Assert.Single(ConfigLoader.Load(folder.PathOf("latin1.yaml"), ConfigFolder.Environment).Errors)
        );
    }

    [Fact]
    public void DotfilesAndEmptyClusterListsInClusterFilesAreIgnored()
    {
        Directory.CreateDirectory(folder.PathOf("clusters.d"));
        folder.Write("clusters.d/prod.yaml", Cluster);
        folder.Write("clusters.d/._prod.yaml", "\0\u0005\u0016\u0007");
        folder.Write("clusters.d/.#prod.yaml", "root@host.4711");
        folder.Write("clusters.d/later.yaml", "clusters: []\n");
        folder.Write("clusters.d/none.yaml", "clusters:\n# - name: b\n");

        var read = folder.Parse("cluster_files: [clusters.d/*.yaml]\nclusters: []\n");

        Assert.Empty(read.Errors);
        Assert.Equal("a", Assert.Single(read.Config!.Clusters).Name);
    }

    [Fact]
    public void EmptyClusterFileIsAnError()
    {
        Directory.CreateDirectory(folder.PathOf("clusters.d"));
        folder.Write("clusters.d/prod.yaml", "");

        var read = folder.Parse("cluster_files: [clusters.d/*.yaml]\nclusters: []\n");

        Assert.Contains("prod.yaml:1: the file is empty", Assert.Single(read.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void TrailingWhitespaceIsTrimmedFromASecretFile()
    {
        folder.Write("padded-secret", "hunter2 \r\n\n");

        var read = folder.Parse(
            "clusters: [{ name: a, members: [http://h:9998], auth: { secret_file: padded-secret } }]"
        );

        Assert.Equal(("hunter2", 0), (read.Config!.Clusters[0].Secret!.Reveal(), read.Warnings.Length));
    }

    [Theory]
    [InlineData("“prod”", "has typographic quotes, which are part of it")]
    [InlineData("$CLUSTER", "is taken literally: no variable is replaced in this file")]
    [InlineData("prod-${ZONE}", "is taken literally: no variable is replaced in this file")]
    public void ClusterNameWithCurlyQuotesOrVariablesCausesAWarning(string name, string warning)
    {
        var read = folder.Parse($"clusters: [{{ name: '{name}', members: [http://h:9998] }}]");

        Assert.Equal(name, read.Config!.Clusters[0].Name);
        Assert.Contains(warning, Assert.Single(read.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void LabelValuesAndClusterNamesMayContainEmoji()
    {
        var read = folder.Parse("clusters: [{ name: a 👩‍💻, members: [http://h:9998], labels: { note: a 👩‍💻 } }]");

        Assert.Empty(read.Errors);
        Assert.Equal("a 👩‍💻", read.Config!.Clusters[0].Labels["note"]);
    }

    [Theory]
    [InlineData("\"hunter2\"", "has quotes around it, and they are part of it")]
    [InlineData("'hunter2'", "has quotes around it, and they are part of it")]
    [InlineData(" hunter2", "begins with a blank, which is part of it")]
    public void SecretWithQuotesOrALeadingSpaceCausesAWarning(string secret, string warning)
    {
        folder.Write("odd-secret", $"{secret}\n");
        const string Yaml = "clusters: [{ name: a, members: [http://h:9998], auth: { AUTH } }]";

        var ofFile = folder.Parse(Yaml.Replace("AUTH", "secret_file: odd-secret", StringComparison.Ordinal));
        var ofVariable = ConfigLoader.Parse(
            Yaml.Replace("AUTH", "secret_env: ODD", StringComparison.Ordinal),
            "exporter.yaml",
            folder.Root,
            new Dictionary<string, string> { ["ODD"] = secret }
        );

        Assert.Equal(secret, ofFile.Config!.Clusters[0].Secret!.Reveal());
        Assert.Contains(warning, Assert.Single(ofFile.Warnings), StringComparison.Ordinal);
        Assert.Contains(warning, Assert.Single(ofVariable.Warnings), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", ofFile.Warnings[0] + ofVariable.Warnings[0], StringComparison.Ordinal);
    }
}
