namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Checks the curl commands that the runbooks give for calling clustermgr directly.</summary>
public sealed partial class RunbookCallTests
{
    /// <summary>The names of the fields in the body of each write.</summary>
    private static readonly Dictionary<string, string[]> WriteFields = new()
    {
        ["/config/delete?key=vol_inspect"] = [],
        ["/cluster/set?readonly=false"] = [],
        ["/manual/migrate/task/add"] = ["vuid", "direct_download"],
        ["/service/unregister"] = ["name", "host"],
        ["/volume/unlock"] = ["vid", "force", "epoch"],
    };

    private static readonly string[] ReadPaths =
    [
        "/stat",
        "/config/get",
        "/disk/list",
        "/shardnode/disk/list",
        "/disk/droppinglist",
        "/service/list",
        "/service/get",
        "/volume/list",
        "/volume/unit/list",
        "/kv/list",
        "/v2/volume/list",
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void RunbookWritesUseThePathsAndFieldsThatClustermgrExpects()
    {
        var writes = Write().Matches(Runbooks).ToList();

        Assert.Equal(WriteFields.Keys.Order(), writes.Select(write => write.Groups["path"].Value).Distinct().Order());
        Assert.Equal(Post().Count(Runbooks), writes.Count);
        Assert.All(writes, write =>
            Assert.Equal(WriteFields[write.Groups["path"].Value], Fields(write.Groups["body"].Value))
        );
    }

    /// <summary>Covers all documents. With its audit log enabled, clustermgr parses the body as a form unless the
    /// Content-Type is JSON.</summary>
    [Fact]
    public void DocumentedCurlWritesSetATimeoutPrintTheStatusAndDeclareJson()
    {
        var lines = Directory
            .EnumerateFiles(AlertFiles.InRepository("docs"), "*.md", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines)
            .Where(line => line.Contains("-X POST", StringComparison.Ordinal))
            .ToList();

        Assert.True(lines.Count >= WriteFields.Count);
        Assert.All(lines, line =>
        {
            Assert.Contains(@"curl -sS -m 15 -w ' %{http_code}\n' -X POST ", line, StringComparison.Ordinal);
            Assert.Equal(
                line.Contains(" -d ", StringComparison.Ordinal),
                line.Contains(" -H 'Content-Type: application/json' -d ", StringComparison.Ordinal)
            );
        });
    }

    [Fact]
    public void RunbookReadsUseOnlyPathsThatClustermgrServes() =>
        Assert.All(Read().Matches(Runbooks), read => Assert.Contains(read.Groups[1].Value, ReadPaths));

    [Theory]
    [InlineData("/stat", "APFTZQAAAACHT8VHY5ieS7Py-0BWC1tt")]
    [InlineData("/config/get?key=disk_repair", "APFTZQAAAACoFdo1E5ShRhgX5qGiUd1q")]
    public async Task RunbookTokenFunctionComputesTheSameTokenAsClustermgr(string path, string token)
    {
        var (exit, output) = await BashAsync($"TS=1700000000; token '{path}'");

        Assert.Equal((0, token), (exit, output.Trim()));
    }

    [Theory]
    [InlineData("-sS -m 15 http://10.0.0.1:9998/stat", "APFTZQAAAACHT8VHY5ieS7Py-0BWC1tt")]
    [InlineData(
        "-sS -m 15 -w ' %{http_code}\n' 'http://10.0.0.1:9998/config/get?key=disk_repair'",
        "APFTZQAAAACoFdo1E5ShRhgX5qGiUd1q"
    )]
    public async Task RunbookCurlWrapperSendsTheTokenForTheRequestPath(string arguments, string token)
    {
        var (exit, output) = await BashAsync($"command() {{ printf '%s|' \"$@\"; }}; TS=1700000000; curl {arguments}");

        Assert.Equal(0, exit);
        Assert.StartsWith($"curl|-H|BLOB-STORE-AUTH-TOKEN: {token}|-sS|-m|15|", output, StringComparison.Ordinal);
    }

    private static string Runbooks => AlertFiles.Text("docs/runbooks.md") + AlertFiles.Text("docs/operations.md");

    /// <summary>Runs a command in bash, after defining the shell functions from the runbooks.</summary>
    private static async Task<(int Exit, string Output)> BashAsync(string line)
    {
        using var folder = new TempFolder();
        var functions = Markdown
            .Blocks(Runbooks.Split('\n'))
            .Single(block => block.Text.Contains("token()", StringComparison.Ordinal))
            .Text.Replace("/run/secrets/clustermgr", folder.Write("secret", "testsecret\n"), StringComparison.Ordinal);
        return await ExternalTool.RunAsync("bash", ["-c", functions + line], null, Ct);
    }

    private static IEnumerable<string> Fields(string body) =>
        body == ""
            ? []
            : JsonElement.Parse(Placeholder().Replace(body, ":1$1")).EnumerateObject().Select(field => field.Name);

    [GeneratedRegex("-X POST '?http://[A-Z]+(?<path>/[^ '\n]+)'?(?: -H '[^']+' -d '(?<body>[^']+)')?")]
    private static partial Regex Write();

    [GeneratedRegex("-X POST")]
    private static partial Regex Post();

    [GeneratedRegex("curl (?:(?!-X POST)[^\n])*?http://(?:MEMBER|LEADER)(/[a-z0-9/]+)")]
    private static partial Regex Read();

    // Matches placeholders for numbers in a JSON body, such as PEER and DISK.
    [GeneratedRegex(":[A-Z]+([,}])")]
    private static partial Regex Placeholder();
}
