namespace ClustermgrExporter.Polling.History;

/// <summary>A line of a history file. Each stands alone, so that damage costs only the lines that it hits.</summary>
internal sealed record HistoryLine(int Version, IncidentRecord? Incident = null, SavedCluster? Cluster = null);

/// <summary>Keeps the archive across restarts, off the path of polls and alerts. Finished incidents change seldom, and
/// have a separate file from what changes every minute.</summary>
internal sealed class HistoryFiles(string directory, IncidentArchive archive, TimeProvider time, ILogger log)
    : IAsyncDisposable
{
    private const int Version = 1;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10),
        SaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>A disk that hangs must not block the shutdown.</summary>
    private static readonly TimeSpan FinalWriteTimeout = TimeSpan.FromSeconds(2);

    private readonly string _finishedPath = Path.Combine(directory, "history.jsonl"),
        _currentPath = Path.Combine(directory, "history-current.jsonl");
    private readonly Lock _writing = new();
    private List<IncidentRecord> _saved = [];
    private (long At, DateTimeOffset Change) _savedCurrent;
    private string _lastError = "";
    private ITimer? _timer;

    public void Load()
    {
        archive.Restore(
            Read(_finishedPath)
                .Where(one => one.Line.Incident is not null)
                .Select(one => (one.Line.Incident!, one.Bytes))
        );
        foreach (var cluster in Read(_currentPath).Select(one => one.Line.Cluster).OfType<SavedCluster>())
        {
            archive.Restore(cluster);
        }
    }

    /// <summary>Only the exporter that holds the directory's lock may write.</summary>
    public void StartSaving() =>
        _timer = time.CreateTimer(_ => Save(isFinal: false), null, CheckInterval, CheckInterval);

    public async ValueTask DisposeAsync()
    {
        if (_timer is not null)
        {
            await Task.WhenAny(SaveAtEndAsync(_timer), Task.Delay(FinalWriteTimeout));
        }
    }

    private async Task SaveAtEndAsync(ITimer timer)
    {
        await Task.Yield();
        await timer.DisposeAsync();
        Save(isFinal: true);
    }

    private void Save(bool isFinal)
    {
        if (!_writing.TryEnter())
        {
            return;
        }
        try
        {
            // In this order, an incident that ends meanwhile is in at least one file.
            var change = archive.Recorders.Select(recorder => recorder.ChangedAt).DefaultIfEmpty().Max();
            var isDue =
                isFinal || change != _savedCurrent.Change || time.GetElapsedTime(_savedCurrent.At) >= SaveInterval;
            var clusters = isDue
                ? archive.Recorders.Select(recorder => recorder.Save()).OfType<SavedCluster>().ToList()
                : null;
            var finished = archive.Finished.ToList();
            if (!finished.SequenceEqual(_saved))
            {
                Write(_finishedPath, finished.Select(record => new HistoryLine(Version, record)));
                _saved = finished;
            }
            if (clusters is not null)
            {
                Write(_currentPath, clusters.Select(cluster => new HistoryLine(Version, Cluster: cluster)));
                (_savedCurrent, _lastError) = ((time.GetTimestamp(), change), "");
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (_lastError != e.Message)
            {
                log.Warning(
                    "the incident history cannot be saved: {Reason:l}; a restart would lose its newest entries",
                    e.Message
                );
            }
            _lastError = e.Message;
        }
        finally
        {
            _writing.Exit();
        }
    }

    private static void Write(string path, IEnumerable<HistoryLine> lines)
    {
        using var text = new MemoryStream();
        foreach (var line in lines)
        {
            JsonSerializer.Serialize(text, line, HistoryJson.Default.HistoryLine);
            text.WriteByte((byte)'\n');
        }
        AtomicFile.Write(path, text.GetBuffer().AsSpan(0, (int)text.Length));
    }

    private List<(HistoryLine Line, int Bytes)> Read(string path)
    {
        var lines = new List<(HistoryLine, int)>();
        try
        {
            var unusable = 0;
            foreach (var text in File.Exists(path) ? File.ReadLines(path) : [])
            {
                if (Parse(text) is { Version: Version } line)
                {
                    lines.Add((line, text.Length));
                }
                else if (!string.IsNullOrWhiteSpace(text))
                {
                    unusable++;
                }
            }
            if (unusable > 0)
            {
                log.Warning(
                    "{File:l}: dropped {Lines:l}, damaged or of another version",
                    path,
                    Pluralizer.Count(unusable, "line")
                );
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            log.Warning("{File:l} cannot be read: {Reason:l}; the incident history starts without it", path, e.Message);
        }
        return lines;
    }

    private static HistoryLine? Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, HistoryJson.Default.HistoryLine);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
