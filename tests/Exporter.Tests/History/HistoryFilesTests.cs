using ClustermgrExporter.History;

namespace ClustermgrExporter.Tests.History;

public sealed class HistoryFilesTests : IDisposable
{
    private static readonly string[] Files = ["history.jsonl", "history-current.jsonl"];
    private static readonly string[] SampleIds = ["33333333", "22222222", "11111111"];

    private readonly ManualClock _clock = new();
    private readonly TempFolder _state = new();
    private readonly RecordedLog _log = new();
    private readonly StorageDirectory _storage;
    private readonly IncidentArchive _archive;

    public HistoryFilesTests() => (_archive, _storage) = (new(_clock), new(_state.Path, _log.Logger));

    private string FinishedPath => Path.Combine(_state.Path, Files[0]);

    private IncidentRecord Outage => _archive.Finished[0].Record;

    public void Dispose()
    {
        _storage.Dispose();
        _state.Dispose();
    }

    internal static void LoadSample(IncidentArchive archive)
    {
        using var state = new TempFolder();
        var log = new RecordedLog().Logger;
        using var storage = new StorageDirectory(state.Path, log);
        WriteSample(state);
        new HistoryFiles(storage, archive, new ManualClock(), log).Start();
    }

    /// <summary>Copies sample history files of format version 1, which every later release must be able to
    /// read.</summary>
    private static void WriteSample(TempFolder state, Func<string, string>? edit = null)
    {
        foreach (var name in Files)
        {
            var text = AlertFiles.Text($"tests/Exporter.Tests/Storage/Forms/history-first/{name}");
            state.Write(name, edit?.Invoke(text) ?? text);
        }
    }

    [Fact]
    public void VersionOneHistoryFilesAreLoadedAndWrittenBackUnchanged()
    {
        WriteSample(_state);
        Start();
        var stored = ReadFiles();
        Array.ForEach(Files, name => File.Delete(Path.Combine(_state.Path, name)));
        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(SampleIds, _archive.List().Select(incident => incident.Id));
        Assert.Equal(stored, ReadFiles());
        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void TruncatedHistoryFileLosesOnlyItsNewestEntry()
    {
        WriteSample(_state, text => $"{text[..^40]}\0\0\0");
        Start();

        Assert.Equal("11111111", Assert.Single(_archive.List()).Id);
        Assert.Contains(_log.Lines, line =>
            line.Contains("history.jsonl: 1 line is damaged", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("\"version\":1", "\"version\":2")]
    [InlineData("\"impact\":\"", "\"impact\":\"newer_")]
    [InlineData("\"omitted\":", "\"newer\":true,\"omitted\":")]
    public void HistoryLinesFromALaterReleaseArePreserved(string known, string newer)
    {
        WriteSample(_state);
        var outage = HistoryLine.Parse(Encoding.UTF8.GetBytes(File.ReadLines(FinishedPath).First())).Incident!;
        WriteSample(_state, text => text.Replace(known, newer, StringComparison.Ordinal));
        var before = File.ReadAllLines(FinishedPath);
        Assert.All(before, line => Assert.Contains(newer, line, StringComparison.Ordinal));
        Start();
        _archive.Add(outage with { Id = "44444444" });
        _clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(before, File.ReadAllLines(FinishedPath)[..^1]);
    }

    [Fact]
    public void IncidentsSurviveAWallClockThatIsFortyDaysAhead()
    {
        WriteSample(_state);
        var before = File.ReadAllLines(FinishedPath);
        _clock.Advance(TimeSpan.FromDays(40));
        Start();
        _archive.Add(Outage with { Id = "44444444", End = _clock.GetUtcNow() });
        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(before, File.ReadAllLines(FinishedPath)[..^1]);
        Assert.DoesNotContain("11111111", _archive.List().Select(incident => incident.Id));
    }

    [Fact]
    public void UnreadableHistoryFileIsKeptReportedAndMergedOnceReadable()
    {
        WriteSample(_state);
        var before = File.ReadAllLines(FinishedPath);
        var outage = HistoryLine.Parse(Encoding.UTF8.GetBytes(before[0])).Incident!;
        // File permissions do not stop root, so use an exclusive lock to make the read fail.
        using (File.Open(FinishedPath, FileMode.Open, FileAccess.Read, FileShare.None))
        {
            Start();
            _archive.Add(outage with { Id = "44444444" });
            _clock.Advance(TimeSpan.FromMinutes(2));
            Assert.Contains("cannot be read", _storage.Problems[Files[0]], StringComparison.Ordinal);
        }
        Assert.Equal(before, File.ReadAllLines(FinishedPath));
        Assert.Contains("44444444", ReadFiles()[1], StringComparison.Ordinal);

        _clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(3, File.ReadAllLines(FinishedPath).Length);
        Assert.Empty(_storage.Problems);
    }

    [Fact]
    public void OversizedHistoryFileIsRenamedWithoutBeingRead()
    {
        using (var file = File.Create(FinishedPath))
        {
            file.SetLength(200 << 20);
        }
        Start();

        Assert.Equal(200 << 20, new FileInfo($"{FinishedPath}.unread1").Length);
        Assert.Contains("it is larger than 32", Assert.Single(_log.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public void HistoryIsSavedOnceThePreviousExporterReleasesTheStorageLock()
    {
        using (var previous = new StorageDirectory(_state.Path, _log.Logger))
        {
            Assert.True(previous.TryLock());
            Start();
            _clock.Advance(TimeSpan.FromMinutes(2));
            WriteSample(_state);
        }
        _clock.Advance(TimeSpan.FromSeconds(10));
        _archive.Add(Outage with { Id = "44444444" });
        _clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(3, File.ReadAllLines(FinishedPath).Length);
        Assert.Empty(_storage.Problems);
    }

    [Fact]
    public void FailedWriteKeepsTheOldFileIsLoggedOnceAndIsRetried()
    {
        WriteSample(_state);
        Start();
        var obstacle = Directory.CreateDirectory($"{FinishedPath}.new");
        _archive.Add(Outage with { Id = "44444444" });
        _clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(2, File.ReadAllLines(FinishedPath).Length);
        Assert.Contains("cannot be written", Assert.Single(_log.Lines), StringComparison.Ordinal);

        obstacle.Delete();
        _clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(3, File.ReadAllLines(FinishedPath).Length);
    }

    [Fact]
    public void FlappingClustersStayWithinTheArchiveLimitsAndEvictNoOutage()
    {
        WriteSample(_state);
        Start();
        var outage = Outage;
        var flap = outage with { Impact = Impact.LessRedundancy };

        for (var i = 0; i < 300; i++)
        {
            _archive.Add(flap with { Id = $"{i}" });
        }
        Assert.Equal(200, _archive.Finished.Length);
        for (var i = 0; i < 1000; i++)
        {
            _archive.Add(flap with { Cluster = $"{i}", Title = new('x', 45_000) });
        }

        Assert.InRange(_archive.Finished.Length, 450, 560);
        Assert.Contains(outage, _archive.List());
    }

    [Fact]
    public void ATimelineIsParsedOnlyWhenItIsAskedFor()
    {
        WriteSample(_state);
        Start();

        Assert.Empty(Outage.Events);
        Assert.NotEmpty(Assert.Single(_archive.AddTimelines([Outage])).Events);
    }

    private void Start() => new HistoryFiles(_storage, _archive, _clock, _log.Logger).Start();

    private List<string> ReadFiles() => [.. Files.Select(name => File.ReadAllText(Path.Combine(_state.Path, name)))];
}
