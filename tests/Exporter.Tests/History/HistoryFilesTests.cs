using ClustermgrExporter.Polling.History;

namespace ClustermgrExporter.Tests.History;

public sealed class HistoryFilesTests : IDisposable
{
    private readonly ManualClock _clock = new();
    private readonly TempFolder _state = new();
    private readonly RecordedLog _log = new();
    private readonly IncidentArchive _archive;

    public HistoryFilesTests() => _archive = new(_clock);

    private string FinishedPath => Path.Combine(_state.Path, "history.jsonl");

    public void Dispose() => _state.Dispose();

    /// <summary>Loads a copy of files of format version 1, which every later version must open.</summary>
    internal static HistoryFiles LoadSample(
        TempFolder state,
        IncidentArchive archive,
        TimeProvider clock,
        RecordedLog? log = null,
        Func<string, string>? edit = null
    )
    {
        foreach (var name in (string[])["history.jsonl", "history-current.jsonl"])
        {
            var text = Alerts.AlertFiles.Text($"tests/Exporter.Tests/Released/{name}");
            state.Write(name, edit?.Invoke(text) ?? text);
        }
        var files = new HistoryFiles(state.Path, archive, clock, (log ?? new()).Logger);
        files.Load();
        return files;
    }

    [Fact]
    public async Task VersionOneOpensWholeAndIsWrittenBackUnchanged()
    {
        var files = LoadSample(_state, _archive, _clock, _log);
        var stored = Directory.GetFiles(_state.Path).ToDictionary(path => path, File.ReadAllText);
        stored.Keys.ToList().ForEach(File.Delete);

        files.StartSaving();
        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(["33333333", "22222222", "11111111"], _archive.List().Select(incident => incident.Id));
        Assert.Equal(stored, Directory.GetFiles(_state.Path).ToDictionary(path => path, File.ReadAllText));
        Assert.Empty(_log.Lines);
        await files.DisposeAsync();
    }

    [Fact]
    public void AFileThatIsCutOffLosesOnlyItsNewestEntry()
    {
        LoadSample(_state, _archive, _clock, _log, text => $"{text[..^40]}\0\0\0");

        Assert.Equal("11111111", Assert.Single(_archive.List()).Id);
        Assert.Contains(_log.Lines, line => line.Contains("history.jsonl: dropped 1 line", StringComparison.Ordinal));
    }

    [Fact]
    public void AWriteThatFailsKeepsTheFileIsLoggedOnceAndIsRepeated()
    {
        LoadSample(_state, _archive, _clock, _log).StartSaving();
        var obstacle = Directory.CreateDirectory($"{FinishedPath}.new");
        _archive.Add(_archive.Finished.First() with { Id = "44444444" });

        _clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(2, File.ReadAllLines(FinishedPath).Length);
        Assert.Contains("cannot be saved", Assert.Single(_log.Lines), StringComparison.Ordinal);

        obstacle.Delete();
        _clock.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(3, File.ReadAllLines(FinishedPath).Length);
    }

    [Fact]
    public void ClustersThatFlapStayWithinTheBoundsAndPushOutNoOutage()
    {
        LoadSample(_state, _archive, _clock);
        var outage = _archive.Finished.First();
        var flap = outage with { Impact = Impact.LessRedundancy };

        for (var i = 0; i < 300; i++)
        {
            _archive.Add(flap with { Id = $"{i}" });
        }
        Assert.Equal(200, _archive.Finished.Count());
        for (var i = 0; i < 1000; i++)
        {
            _archive.Add(flap with { Cluster = $"{i}", Title = new('x', 15_000) });
        }

        Assert.InRange(_archive.Finished.Count(), 450, 560);
        Assert.Contains(outage, _archive.Finished);
        _clock.Advance(TimeSpan.FromDays(30));
        Assert.Empty(_archive.Finished);
    }
}
