using ClustermgrExporter.Web.Hosts;

namespace ClustermgrExporter.Tests.Web;

/// <summary>The search of a cluster's page finds what people paste, and agrees with the incidents.</summary>
public sealed partial class SearchResultTests
{
    [Theory]
    [InlineData("Degraded: disk 5 corrupts data: /data/disk1 on 10.1.0.2:8889", "5")]
    [InlineData("冗余降低：磁盘 5 的数据损坏：10.1.0.2:8889 上的 /data/disk1", "5")]
    [InlineData("#5 #7", "5 7")]
    [InlineData("disk 5 has 7 bad shards: /data/disk2", "5")]
    [InlineData("10.1.0.2 holds 7", "")]
    [InlineData("{\"disk_id\":5}", "5")]
    [InlineData("disk id 5", "5")]
    [InlineData("host=\"http://10.1.0.2:8889\"", "4 5 6")]
    [InlineData("`10.1.0.2:8889`", "4 5 6")]
    [InlineData("10.1.0.2 disk 5", "5")]
    public async Task PastedTextFindsItsDisks(string text, string disks)
    {
        var result = await SearchAsync("", text);

        Assert.Equal(disks, string.Join(' ', DiskRow().Matches(result).Select(row => row.Groups[1].Value)));
    }

    [Theory]
    [InlineData("88", "No disk has the id 88.")]
    [InlineData("#5 #88", "No disk has the id 88.")]
    [InlineData("5", "")]
    public async Task AnIdThatNoDiskHasIsReportedBeforeOtherMatches(string text, string notice)
    {
        var result = await SearchAsync("", text);

        Assert.Matches(DiskRow(), result);
        Assert.Equal(notice, Regex.Match(result, "notice[^>]*>([^<]*)").Groups[1].Value);
    }

    [Theory]
    [InlineData("mount 10 off", "#10", "en", "missing a disk.*missing.*Check the device at 10.1.0.4:8889:/data/disk0")]
    [InlineData(
        "mount 10 off",
        "#10",
        "zh",
        "磁盘缺失.*缺失.*检查 10.1.0.4:8889:/data/disk0 处的设备",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData("process 2 blocked", "#5", "en", "not accepting connections", Traits = [Tier.Name, Tier.Sweeps])]
    [InlineData(
        "process 2 hung",
        "#5",
        "en",
        "hung.*offline.*Restart blobnode 10.1.0.2:8889",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    [InlineData(
        "host 2 off; host 7 off",
        "#5",
        "en",
        "down.*offline.*Start blobnode 10.1.0.2:8889, with",
        Traits = [Tier.Name, Tier.Sweeps]
    )]
    public async Task AFaultIsShownInWordsWithTheAdviceOfItsIncident(
        string fault,
        string text,
        string language,
        string expected
    )
    {
        var result = await SearchAsync(fault, text, language);

        Assert.True(Regex.IsMatch(result, expected), result);
        Assert.DoesNotMatch(
            "not_accepting|disk_lost|host_down|Start its host|(offline|missing)<.*Drop it first",
            result
        );
    }

    [Fact]
    public async Task AMissingDiskIsNotWritable()
    {
        using var recorded = new RecordedCluster();
        recorded.Run(200, "mount 10 off");

        var disks = ShownHost.ListBlobnodes(recorded.Polled.Analysis.Storage).SelectMany(host => host.Disks);

        Assert.Equal(10UL, Assert.Single(disks, disk => !disk.IsWritable).Id);
    }

    /// <summary>Returns the HTML of the search's section.</summary>
    private static async Task<string> SearchAsync(string fault, string text, string language = "en")
    {
        using var recorded = new RecordedCluster();
        recorded.Run(fault.Length > 0 ? 200 : 0, fault);
        await using var site = await StatusSite.StartAsync(recorded.Polled, seconds: 0);
        var page = await site.TextAsync($"/?lang={language}&find={Uri.EscapeDataString(text)}");
        return WebUtility.HtmlDecode(Regex.Match(page, "id=\"find\".*?</form>(.*?)</section>").Groups[1].Value);
    }

    [GeneratedRegex("""<tr[^>]*><th scope="row"[^>]*>(\d+)<""")]
    private static partial Regex DiskRow();
}
