using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Tests.Storage;

public sealed class ChangeFileTests : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly TempFolder _folder = new();
    private readonly PollingFixture _polled;
    private readonly StorageDirectory _storage;
    private readonly ChangeFile _file;

    public ChangeFileTests()
    {
        _polled = new(clock: _clock);
        _storage = new(_folder.Path, _polled.Log.Logger);
        _file = new(_storage, _polled.Registry, _clock);
    }

    private string FilePath => Path.Combine(_folder.Path, "changes.json");

    [Fact]
    public void ASmallFileIsSavedWithinSeconds()
    {
        Start(changes: 100);

        Add("newest");
        _polled.Run(10);

        Assert.Contains("newest", File.ReadAllText(FilePath), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ALargeFileIsWrittenRarelyAndWholeAtTheEnd()
    {
        Start(changes: 10_000);
        HashSet<long> sizes = [];

        for (var second = 0; second < 600; second += 10)
        {
            Add($"flap {second}");
            _polled.Run(10);
            sizes.Add(new FileInfo(FilePath).Length);
        }
        Add("newest");
        await _file.StopAsync(CancellationToken.None);

        Assert.InRange(sizes.Sum() * 6, 100_000_000, 170_000_000);
        Assert.Contains("newest", File.ReadAllText(FilePath), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(30, 0)]
    [InlineData(120, 120)] // a change would have been saved by then
    public void AfterACrashTheGapIncludesTheTimeThatMayBeUnsaved(int ranFor, int gapBegins)
    {
        Start(changes: 10_000);
        var writtenAt = _clock.GetUtcNow();
        _polled.Run(ranFor);
        var next = new PollingFixture(clock: _clock).Registry;
        next.Incidents.Restore(new("prod", _clock.GetUtcNow(), new(""), new(""), []));

        new ChangeFile(_storage, next, _clock).Start();

        Assert.Equal(writtenAt.AddSeconds(gapBegins), next.EventLog.List([])[^1].Change.After);
    }

    [Fact]
    public async Task AKindOfALaterReleaseIsKept()
    {
        const string Later = """
            {"id":1,"at":"2026-01-01T00:00:00.000Z","cluster":"a","kind":"rack","subject":"","bad":false,"text":"new"}
            """;
        _folder.Write("changes.json", $$"""{"version":1,"clusters":[],"changes":[{{Later}}]}""");

        Start(changes: 0);
        await _file.StopAsync(CancellationToken.None);

        Assert.Contains(Later, File.ReadAllText(FilePath), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _storage.Dispose();
        _folder.Dispose();
    }

    private void Start(int changes)
    {
        _file.Start();
        _polled.Start();
        for (var i = 0; i < changes; i++)
        {
            Add($"{i}");
        }
        _polled.Run(10);
    }

    private void Add(string subject) =>
        _polled.Registry.EventLog.Add(
            "prod",
            new(EventType.Restart, subject, false, UiMessages.HasRestarted("proxy")),
            _clock.GetUtcNow()
        );
}
