using ClustermgrExporter.Tests.Exposition;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Tests.Web;

public sealed class RunbookFillerTests
{
    /// <summary>The only disk under repair is not necessarily the disk that the operator wants to drop.</summary>
    [Theory]
    [InlineData("disk show DISK --cluster=x", "disk show 7 --cluster=x")]
    [InlineData("""-d '{"disk_id":DISK}'""", """-d '{"disk_id":DISK}'""")]
    [InlineData("""-d '{"key":"KEY"}'""", """-d '{"key":"KEY"}'""")]
    public void DiskIdIsFilledIntoReadCommandsButNotIntoWriteCommands(string command, string expected)
    {
        var disk = new DiskReading(7, "http://10.1.0.1:8889", "/d7", "z0", "r1", false);
        var snapshot = Samples.Snapshot("prod") with
        {
            Disks = Samples.DisksRead(false, new DiskRecord(disk, DiskState.Repairing, Samples.Now)),
        };

        var filler = new RunbookFiller(
            ClusterAnalysis.FromSnapshot(snapshot),
            PollingFixture.Cluster("prod", "abc"),
            ""
        );

        Assert.Equal(expected, filler.Fill(command));
    }
}
