namespace ClustermgrExporter.Tests.Storage;

public sealed class HungStorageTests
{
    /// <summary>A pipe stands in for the disk: a write of more than its buffer waits for the reader.</summary>
    [Theory]
    [InlineData(59, false)]
    [InlineData(61, true)]
    public async Task ASaveIsReportedWhileItHasHungForAMinute(int seconds, bool isReported)
    {
        using var folder = new TempFolder();
        var (time, pipe) = (new FakeTimeProvider(), Path.Combine(folder.Path, "alerts.json.new"));
        using var storage = new StorageDirectory(folder.Path, Serilog.Core.Logger.None) { Time = time };
        using (var mkfifo = System.Diagnostics.Process.Start("mkfifo", [pipe]))
        {
            await mkfifo.WaitForExitAsync(TestContext.Current.CancellationToken);
        }
        var written = Task.Run(() => storage.TryWrite("alerts.json", new byte[4 << 20]));
        await using var disk = new FileStream(pipe, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);

        time.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(
            isReported,
            storage.Problems.Values.Any(problem => problem.Contains("has not answered", StringComparison.Ordinal))
        );
        await disk.CopyToAsync(Stream.Null, TestContext.Current.CancellationToken);
        Assert.True(await written);
        Assert.Empty(storage.Problems);
    }
}
