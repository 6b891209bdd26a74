using ClustermgrExporter.Web.Hosts;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.Web;

/// <summary>The search for a host or a disk, in a cluster of 36 hosts with three disks each.</summary>
public sealed class HostSearchTests
{
    [Theory]
    [InlineData("10.1.0.1", "10.1.0.1: 1 2 3")]
    [InlineData(" http://10.1.2.12:8889/ ", "10.1.2.12: 106 107 108")]
    [InlineData("disk 5", "10.1.0.2: 5")]
    [InlineData("10.1.0.2 /data/disk1/", "10.1.0.2: 5")]
    [InlineData("0.12 DISK2", "10.1.0.12: 36")]
    [InlineData("10.0.0.2", "10.0.0.2: ")]
    [InlineData("10.1.0.2 36", "")]
    [InlineData("", "")]
    public async Task TheSearchFindsHostsAndDisks(string text, string expected)
    {
        await using var site = await StartAsync("disk 5 broken");

        var found = HostSearch.Find(site.Polled.Analysis.Storage, text).Hosts;

        Assert.Equal(
            expected,
            string.Join(
                "; ",
                found.Select(one =>
                    $"{one.Host.Machine}: {string.Join(' ', one.Disks.Select(disk => disk.Id).Order())}"
                )
            )
        );
    }

    [Theory]
    [InlineData("disk 9 broken", "healthy")]
    [InlineData("disk 5 broken", "disk broken")]
    [InlineData("disk 4 dropping; disk 5 repairing", "disk repairing")]
    [InlineData("disk 4 broken; disk 5 broken; disk 6 broken", "disk broken")]
    public async Task AHostListsEachDiskAndShowsTheWorst(string faults, string state)
    {
        await using var site = await StartAsync(faults);

        var (host, disks) = Assert.Single(HostSearch.Find(site.Polled.Analysis.Storage, "10.1.0.2").Hosts);

        Assert.Equal([4ul, 5, 6], disks.Select(disk => disk.Id).Order().ToArray());
        Assert.EndsWith(state, HostTable.State(host).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("normal", false)]
    [InlineData("readonly", null)]
    [InlineData("broken", false)]
    [InlineData("dropping", false)]
    [InlineData("repaired", true)]
    [InlineData("dropped", null)]
    public async Task ADiskMayBePulledOnlyIfItIsEmptyAndKnownNotToBeReplaced(string state, bool? expected)
    {
        await using var site = await StartAsync($"disk 5 {state}");

        var disk = Assert.Single(Assert.Single(HostSearch.Find(site.Polled.Analysis.Storage, "5").Hosts).Disks);

        Assert.Equal(expected, disk.DecidePull().MayBePulled);
        Assert.Equal(
            expected is null || state is "broken" or "dropping",
            (await site.TextAsync("/?find=5"))
                .Split("id=\"find\"")[1]
                .Split("</section>")[0]
                .Contains("disk show 5 ", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task ThePageShowsTheCommandForTheHostAndTheSearchAsText()
    {
        await using var site = await StartAsync("disk 5 broken");

        Assert.Contains(
            "status --without-host=10.1.2.12 ",
            await site.TextAsync("/?find=108"),
            StringComparison.Ordinal
        );
        Assert.Contains("More hosts match: 16.", await site.TextAsync("/?find=/data/disk0"), StringComparison.Ordinal);
        Assert.DoesNotContain("<img", await site.TextAsync("/?find=%22%3E%3Cimg%20src=x%3E"), StringComparison.Ordinal);
    }

    private static Task<StatusSite> StartAsync(string faults) =>
        StatusSite.StartAsync(
            clock =>
            {
                var cluster = new SimulatedCluster(new SimulatorOptions { BlobnodesPerIdc = 12 }, clock);
                Array.ForEach(faults.Split("; "), fault => SimulatorCommands.Execute(cluster, fault));
                return cluster;
            },
            seconds: 70
        );
}
