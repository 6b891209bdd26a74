using Clustermgr.Formatting;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.History;

/// <summary>Saves the incident archive in the background and restores it at startup. Finished incidents rarely change,
/// so they are in a separate file from the state that changes every minute.</summary>
internal sealed class HistoryFiles(StorageDirectory storage, IncidentArchive archive, TimeProvider time, ILogger log)
    : PeriodicSaver(CheckInterval, time)
{
    public const int Version = 1;

    private const int MaxFileBytes = 32 << 20;

    private const string FinishedFile = "history.jsonl",
        CurrentFile = "history-current.jsonl";

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10),
        SaveInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _writing = new();

    /// <summary>The corrupt or unknown-version lines of each file, which are written back unchanged. A file must not be
    /// written until it has an entry here, which is added when the file is read under the directory lock.</summary>
    private readonly Dictionary<string, List<byte[]>> _unknownLines = [];

    private ImmutableArray<ArchivedIncident> _saved = [];
    private (long At, DateTimeOffset Change) _savedCurrent;

    /// <summary>The archive is saved only while this process holds the directory lock.</summary>
    protected override bool Restore()
    {
        var isLocked = storage.TryLock();
        Load(FinishedFile, isLocked);
        Load(CurrentFile, isLocked).ForEach(archive.Restore);
        return true;
    }

    protected override void Save(bool isFinal)
    {
        if (!storage.TryLock() || !_writing.TryEnter())
        {
            return;
        }
        try
        {
            // Load the files not yet read under the lock: the previous process may have added incidents, or an
            // unreadable file may have become readable.
            foreach (var file in (string[])[.. new[] { FinishedFile, CurrentFile }.Except(_unknownLines.Keys)])
            {
                Load(file, isLocked: true);
            }
            // Read open incidents before finished ones, so that an incident that ends meanwhile is not lost.
            var change = archive.Recorders.Select(recorder => recorder.ChangedAt).DefaultIfEmpty().Max();
            var isDue =
                isFinal || change != _savedCurrent.Change || Time.GetElapsedTime(_savedCurrent.At) >= SaveInterval;
            var clusters = isDue ? archive.Recorders.Select(recorder => recorder.Save()).ToList() : null;
            var finished = archive.Finished;
            if (finished != _saved && TryWrite(FinishedFile, finished.Select(incident => incident.Line)))
            {
                _saved = finished;
            }
            // If the file of finished incidents could not be written, save the missing ones in the other file.
            var lines = clusters
                ?.OfType<SavedCluster>()
                .Select(cluster => new HistoryLine(Version, Cluster: cluster).Serialize())
                .Concat(finished.Except(_saved).Select(incident => incident.Line));
            if (lines is not null && TryWrite(CurrentFile, lines))
            {
                _savedCurrent = (Time.GetTimestamp(), change);
            }
        }
        finally
        {
            _writing.Exit();
        }
    }

    private bool TryWrite(string file, IEnumerable<byte[]> lines)
    {
        if (!_unknownLines.TryGetValue(file, out var unknown))
        {
            return false;
        }
        return storage.TryWrite(file, text =>
        {
            foreach (var line in unknown.Concat(lines))
            {
                text.Write(line);
                text.WriteByte((byte)'\n');
            }
        });
    }

    /// <summary>Adds the finished incidents of a file to the archive, and returns its saved clusters.</summary>
    private List<SavedCluster> Load(string file, bool isLocked)
    {
        List<ArchivedIncident> finished = [];
        List<SavedCluster> clusters = [];
        List<byte[]> unknown = [];
        if (!storage.TryRead(file, MaxFileBytes, ReadLines))
        {
            return [];
        }
        archive.Add(finished);
        if (isLocked && (_unknownLines[file] = unknown).Count > 0)
        {
            log.Warning(
                "{File:l}: {Lines:l} damaged or of another version: kept, and not shown",
                file,
                Pluralizer.Count(unknown.Count, "line", "is")
            );
        }
        return clusters;

        void ReadLines(Stream content)
        {
            // Latin-1 keeps each byte of a line as it is, also in a damaged one.
            using var reader = new StreamReader(content, Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
            while (reader.ReadLine() is { } line)
            {
                var text = Encoding.Latin1.GetBytes(line);
                switch (text.Length == 0 ? null : HistoryLine.Parse(text))
                {
                    case { Version: Version, Incident: { } incident }:
                        finished.Add(new(incident, text));
                        break;
                    case { Version: Version, Cluster: { } cluster }:
                        clusters.Add(cluster);
                        break;
                    case not null:
                        unknown.Add(text);
                        break;
                }
            }
        }
    }
}
