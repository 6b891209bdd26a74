using ClustermgrExporter.Hosting;
using Serilog.Core;

namespace ClustermgrExporter.Tests.Storage;

/// <summary>The directory that an exporter uses if nobody names one.</summary>
public sealed class DefaultStorageTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task OnlyTheFirstExporterUsesTheDefaultDirectory()
    {
        var first = await StartAsync(_folder.Path);
        await using var second = await StartAsync(_folder.Path);
        Assert.Equal((_folder.Path, null), (await FindStorageAsync(first), await FindStorageAsync(second)));

        await first.DisposeAsync();

        await using var third = await StartAsync(_folder.Path);
        Assert.Equal((null, _folder.Path), (await FindStorageAsync(second), await FindStorageAsync(third)));
    }

    [Theory]
    [InlineData("b", "127.0.0.2:0", true, false)]
    [InlineData("b", "127.0.0.1:0", true, true)]
    [InlineData("a", "127.0.0.2:0", true, true)]
    [InlineData("b", "127.0.0.2:0", false, true)]
    public async Task TheDirectoryIsAnotherExportersOnlyIfAddressAndClustersDiffer(
        string cluster,
        string listen,
        bool hasAddress,
        bool isUsed
    )
    {
        await (await StartAsync(_folder.Path)).DisposeAsync();
        if (!hasAddress)
        {
            File.Delete(Path.Combine(_folder.Path, "listen-address"));
        }

        await using var next = await StartAsync(_folder.Path, cluster, listen);

        Assert.Equal(isUsed ? _folder.Path : null, await FindStorageAsync(next));
    }

    [Fact]
    public async Task AMissingDirectoryIsNotCreated()
    {
        await using var running = await StartAsync(Path.Combine(_folder.Path, "state"));

        Assert.Null(await FindStorageAsync(running));
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void RootLeavesTheDirectoryOfAStoppedServiceAlone()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a directory to another user");
        using (var chown = System.Diagnostics.Process.Start("chown", ["1654", _folder.Path]))
        {
            chown.WaitForExit();
        }

        using var claimed = StorageDirectory.Claim(_folder.Path, "", [], Logger.None, out _);

        Assert.Null(claimed);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void AnAddressThatCouldNotBeWrittenAtTheStartIsWrittenLater()
    {
        var (clock, path) = (new FakeTimeProvider(), Path.Combine(_folder.Path, "listen-address"));
        using var storage = new StorageDirectory(_folder.Path, Logger.None);
        Directory.CreateDirectory(path);
        new StorageOwner(storage, ":19998", clock).Start();
        Assert.Equal("listen-address", Assert.Single(storage.Problems).Key);

        Directory.Delete(path);
        clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Empty(storage.Problems);
        Assert.Equal(":19998\n", File.ReadAllText(path));
    }

    [Fact]
    public async Task DoctorNamesTheFileThatKeepsTheDirectoryOfAGoneExporterAndDeletingItHelps()
    {
        var file = Path.Combine(_folder.Path, "listen-address");
        await (await StartAsync(_folder.Path)).DisposeAsync();
        await using (var refused = await StartAsync(_folder.Path, "b", "127.0.0.2:0"))
        {
            using var client = new ExporterClient(new(refused.Url, null), TimeSpan.FromSeconds(60));
            var status = await client.GetExporterAsync(TestContext.Current.CancellationToken);
            Assert.Contains($"delete {file} and restart", status.StorageRefusal, StringComparison.Ordinal);
            Assert.Null(status.StorageProblem);
        }

        File.Delete(file);
        await using var next = await StartAsync(_folder.Path, "b", "127.0.0.2:0");

        Assert.Equal(_folder.Path, await FindStorageAsync(next));
    }

    private static async Task<string?> FindStorageAsync(RunningExporter running)
    {
        using var client = new ExporterClient(new(running.Url, null), TimeSpan.FromSeconds(60));
        return (await client.GetExporterAsync(TestContext.Current.CancellationToken)).StoragePath;
    }

    private static Task<RunningExporter> StartAsync(
        string directory,
        string cluster = "a",
        string listen = "127.0.0.1:0"
    ) =>
        RunningExporter.StartAsync(
            new() { Clusters = [PollingFixture.Cluster(cluster, "abc")] },
            new([ListenAddress.Parse(listen, _ => []).Result!], "/metrics") { DefaultStoragePath = directory },
            Logger.None,
            new FakeTimeProvider(),
            descriptors: null
        );
}
