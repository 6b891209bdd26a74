using ClustermgrExporter.Web;

namespace ClustermgrExporter.Tests.Web;

public sealed class RunbookFillerTests
{
    /// <summary>The only disk under repair is not necessarily the disk that the operator wants to drop.</summary>
    [Theory]
    [InlineData("disk show DISK --cluster=x", "disk show 7 --cluster=x")]
    [InlineData("disk show --host=BLOBNODE", "disk show --host=h:8889")]
    [InlineData("disk broken --host=BLOBNODE", "disk broken --host=BLOBNODE")]
    [InlineData("task enable KEY", "task enable KEY")]
    [InlineData("disk show DISK\ndisk drop DISK", "disk show 7\ndisk drop DISK")]
    [InlineData("""-d '{"disk_id":DISK}'""", """-d '{"disk_id":DISK}'""")]
    [InlineData("""-d '{"key":"KEY"}'""", """-d '{"key":"KEY"}'""")]
    public void DiskIdIsFilledIntoReadCommandsButNotIntoWriteCommands(string command, string expected)
    {
        var disk = new DiskReading(20, "http://10.1.0.1:8889", "/d7", "z0", "r1", false);
        var snapshot = Samples.Snapshot("prod") with
        {
            Disks = Samples.DisksRead(false, new DiskRecord(disk, DiskState.Repairing, Samples.Now)),
        };

        var filler = new RunbookFiller(
            new ClusterAnalysis(snapshot),
            PollingFixture.Cluster("prod", "abc"),
            "",
            new("7", "h:8889", "balance")
        );

        Assert.Equal(expected, filler.Fill(command));
    }

    [Theory]
    [InlineData("http://[fd00::1]:9998", "'http://[fd00::1]:9998/stat' 'http://[fd00::1]:9998/list?a=1'")]
    [InlineData("http://[fe80::1%eth0]:80", "'http://[fe80::1%25eth0]:80/stat' 'http://[fe80::1%25eth0]:80/list?a=1'")]
    [InlineData("http://cm_1:9998", "http://cm_1:9998/stat 'http://cm_1:9998/list?a=1'")]
    [InlineData("https://a:443/it's;b/", "'https://a:443/it%27s;b/stat' 'https://a:443/it%27s;b/list?a=1'")]
    public void EveryAddressIsFilledInAndIsOneWordForTheShell(string url, string expected)
    {
        var cluster = PollingFixture.Cluster("prod", "a") with { Members = [new("first", new(url))] };

        var filler = new RunbookFiller(new ClusterAnalysis(Samples.Snapshot("prod")), cluster, "first");

        Assert.Equal(expected, filler.Fill("http://MEMBER/stat 'http://MEMBER/list?a=1'"));
    }
}
