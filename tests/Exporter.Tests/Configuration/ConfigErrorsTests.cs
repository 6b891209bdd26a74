namespace ClustermgrExporter.Tests.Configuration;

public sealed class ConfigErrorsTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    [Fact]
    public void ConfigErrorsIncludeTheLineNumberAndNeverTheSecret() =>
        MistakeTable.AssertMatches("tests/Exporter.Tests/Golden/config-errors.txt", yaml =>
            [.. folder.ErrorsOf(yaml), .. folder.WarningsOf(yaml).Select(warning => $"warning: {warning}")]
        );

    /// <summary>These inputs cannot go into the golden file, because they are invisible or an editor would alter
    /// them.</summary>
    [Theory]
    [InlineData("", "1: the file is empty; start from exporter.example.yaml")]
    [InlineData("clusters: []\0\nname: a\n", "1: holds a control character; the file must be plain text")]
    [InlineData("timeout: 2s\n\u001b[31m", "2: holds a control character; the file must be plain text")]
    [InlineData("clusters:\n-\tname: a\n\tmembers: []\n", "2: indented by a tab; YAML indents by spaces only")]
    [InlineData(
        "clusters: [{ name: a, members: ['http://a\uFFFD:9998'] }]",
        "1: clusters[0].members[0] \"http://a\\ufffd:9998\" contains whitespace or an unprintable character; write "
            + "http://host:9998"
    )]
    public void EmptyFileTabsAndControlCharactersAreReported(string file, string error) =>
        Assert.Equal([error], folder.ErrorsOf(file));

    [Fact]
    public void NestingThatWouldOverflowTheStackIsRefused() =>
        Assert.Equal(
            ["1: nested too deeply; no setting is deeper than four levels"],
            folder.ErrorsOf($"clusters: {new string('[', 20_000)}")
        );

    [Fact]
    public void MoreThan10000ClustersAreRejected()
    {
        string List(int count) =>
            string.Concat(Enumerable.Range(0, count).Select(i => $"- {{ name: c{i}, members: [http://h{i}:9998] }}\n"));
        Assert.Equal("c9999", folder.Parse($"clusters:\n{List(10_000)}").Config!.Clusters[9999].Name);
        Assert.Equal(
            ["2: clusters has 10001 entries; one exporter polls at most 10000, shard them across several exporters"],
            folder.ErrorsOf($"clusters:\n{List(10_001)}")
        );
    }

    [Fact]
    public void OverlongClusterNameOrMemberUrlIsRejected()
    {
        string File(int name, string url) => $"clusters: [{{ name: {new string('n', name)}, members: ['{url}'] }}]";
        Assert.Empty(folder.ErrorsOf(File(200, "http://h:9998")));
        Assert.Equal(
            ["1: clusters[0].name has 201 characters; a name has at most 200"],
            folder.ErrorsOf(File(201, "http://h:9998"))
        );
        Assert.Equal(
            ["1: clusters[0].members[0] has 30000 characters; write http://host:9998"],
            folder.ErrorsOf(File(1, new string('h', 30_000)))
        );
    }

    [Fact]
    public async Task UnreadableSecretFileReportsPermissionDenied()
    {
        folder.Write("locked", ConfigFolder.SecretText, 0);
        Assert.Equal(
            [
                "1: clusters[0].auth.secret_file \"FOLDER/locked\": permission denied; name a file that holds the "
                    + "secret alone",
            ],
            await Unprivileged.RunAsync(() =>
                folder.ErrorsOf("clusters: [{ name: a, members: [http://h:9998], auth: { secret_file: locked } }]")
            )
        );
    }
}
