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
