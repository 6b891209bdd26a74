namespace ClustermgrExporter.Tests.Commands.Status;

public sealed class MaintenanceAnswerTests
{
    [Theory]
    [InlineData("", "10.1.0.1", 0, "safe$", false)]
    [InlineData("", "10.1.0.1 --without-host=10.1.0.2", 1, "unsafe: .*would accept no writes", true)]
    [InlineData("disk 40 broken", "10.1.0.1 --without-host=10.1.0.2", 1, "unsafe: .*would", true)]
    [InlineData("", "10.9.9.9", 2, "unknown: .*10.9.9.9", null)]
    [InlineData("kill 1 2 3", "10.1.0.1", 2, "unknown: .*no member", null)]
    [InlineData("disk 1 broken", "10.1.0.1", 1, @"unsafe: a fault pages if it lasts \(DiskBroken\); .*disk 1", true)]
    public void TheFirstLineTheExitCodeAndTheJsonAgree(string fault, string host, int exit, string line, bool? harms)
    {
        using var admin = new AdminCliFixture();
        if (fault.Length > 0)
        {
            admin.Break(fault);
        }

        var text = admin.Run($"status --without-host={host}");
        var json = admin.Run($"status --without-host={host} -o json");

        Assert.Equal((exit, exit), (text.Exit, json.Exit));
        Assert.Matches($"^[\\w-]+: {line}", text.Output.Split('\n')[0]);
        var without = JsonNode.Parse(json.Output)!["clusters"]![0]!["without"]!;
        Assert.Equal(harms, (bool?)without["harms"]);
        Assert.EndsWith(
            $": {without["answer"]}{(exit == 0 ? "" : $": {without["reason"]}")}",
            text.Output.Split('\n')[0],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void TheAnswerHasOneLineForEachReasonAndVerboseShowsTheRest()
    {
        const string Command =
            "status --without-idc=z0 --without-host=10.0.0.1 --without-host=10.0.0.2 --without-host=10.3.0.1";
        using var admin = new AdminCliFixture();
        admin.Break("disk 40 broken");

        var lines = admin.Run(Command).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Equal("prod-z0: unsafe: the quorum would be lost", lines[0]);
        Assert.Matches(@"^  also +\d+ volumes would accept no writes$", lines[1]);
        Assert.Matches("^  also +clients in z0 could neither write nor read$", lines[2]);
        Assert.Matches("^  now +.*disk 40", lines[^2]);
        Assert.All(lines[1..^1], line => Assert.Matches("^  (also|note|now) ", line));
        Assert.Contains("VOLUMES AFFECTED", admin.Run($"{Command} --verbose").Output, StringComparison.Ordinal);
        Assert.Matches(
            @"^the quorum would be lost and \d+ volumes would accept no writes and clients in z0",
            (string?)JsonNode.Parse(admin.Run($"{Command} -o json").Output)!["clusters"]![0]!["without"]!["reason"]
        );
    }

    [Fact]
    public void AHealthyClusterFitsOneScreenAndVerboseShowsTheRest()
    {
        using var admin = new AdminCliFixture(new() { SchedulersRun = true });

        var (plain, verbose) = (admin.Run("status").Output, admin.Run("status --verbose").Output);

        Assert.True(plain.Count(letter => letter == '\n') <= 38, plain); // five members take two lines more
        Assert.DoesNotContain("shard_disk_repair", plain, StringComparison.Ordinal);
        Assert.All((string[])["RAFT ADDRESS", "ALLOCATABLE", "shard_disk_repair", "volume_inspect"], word =>
            Assert.Contains(word, verbose, StringComparison.Ordinal)
        );
        Assert.Equal(plain.Split('\n')[0], verbose.Split('\n')[0]);
    }
}
