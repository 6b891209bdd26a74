using System.Text.Json.Serialization.Metadata;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

/// <summary>A file with what is known of all clusters. It is restored before the pollers start, and written when its
/// content has changed. An unreadable file is never written.</summary>
internal abstract class ClusterFile<T>(
    string name,
    JsonTypeInfo<T> type,
    StorageDirectory storage,
    ClusterRegistry registry,
    TimeSpan interval,
    TimeProvider time
) : PeriodicSaver(interval, time)
{
    protected const int Version = 1;
    private const int MaxBytes = 32 << 20;

    private readonly Lock _writing = new();
    private byte[] _saved = [];
    private int? _savedRevision;

    protected ClusterRegistry Registry => registry;

    /// <summary>A number that changes with the content; null if only a comparison can tell.</summary>
    protected virtual int? Revision => null;

    protected DateTimeOffset WrittenAt => storage.GetWriteTime(name);

    /// <exception cref="JsonException">The document cannot be used.</exception>
    protected abstract void Restore(T document);

    protected abstract T Create();

    protected static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new JsonException(otherwise);
        }
    }

    protected override bool Restore()
    {
        var text = storage.Read(name, MaxBytes);
        try
        {
            if (text is [_, ..])
            {
                Restore(StoredJson.Read(text, type));
            }
        }
        catch (JsonException e)
        {
            storage.SetAside(name, e.Message.TrimEnd('.'));
        }

        return text is not null;
    }

    protected override void Save(bool isFinal)
    {
        // Before the pollers have started, the file is the only copy.
        if (!registry.Clusters.Any() || !storage.TryLock() || !_writing.TryEnter())
        {
            return;
        }

        try
        {
            var revision = Revision;
            if (revision is not null && revision == _savedRevision)
            {
                return;
            }
            var text = JsonSerializer.SerializeToUtf8Bytes(Create(), type);
            // Only a write ends the problem of a failed one, so it is repeated even if the content changes back.
            var isSaved = text.SequenceEqual(_saved) || storage.TryWrite(name, text);
            (_saved, _savedRevision) = (isSaved && revision is null ? text : [], isSaved ? revision : null);
        }
        finally
        {
            _writing.Exit();
        }
    }
}
