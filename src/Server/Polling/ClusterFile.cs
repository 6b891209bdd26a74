using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

/// <summary>A file with what is known of all clusters. It is restored before the pollers start, and written when its
/// content has changed. An unreadable file is never written.</summary>
internal abstract class ClusterFile<T>(
    StateFile<T> file,
    ClusterRegistry registry,
    TimeSpan interval,
    TimeProvider time
) : PeriodicSaver(interval, time)
{
    private readonly Lock _writing = new();
    private byte[] _saved = [];

    protected StateFile<T> File => file;

    protected ClusterRegistry Registry => registry;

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

    protected override bool Restore() => file.Load(Restore);

    protected override void Save(bool isFinal)
    {
        // Before the pollers have started, the file is the only copy.
        if (!registry.Clusters.Any() || !file.IsOwned || !_writing.TryEnter())
        {
            return;
        }

        try
        {
            WriteIfDue(isFinal);
        }
        finally
        {
            _writing.Exit();
        }
    }

    protected virtual void WriteIfDue(bool isFinal)
    {
        var text = file.Serialize(Create());
        // Only a write ends the problem of a failed one, so it is repeated even if the content changes back.
        _saved = text.SequenceEqual(_saved) || file.TryWrite(text) ? text : [];
    }
}
