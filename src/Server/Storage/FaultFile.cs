using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Storage;

/// <summary>Restores <see cref="SavedFaults"/> at startup, and saves them within five seconds of a change.</summary>
internal sealed class FaultFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : PeriodicSaver(SaveInterval, time)
{
    private const int Version = 1;
    private const int MaxBytes = 32 << 20;
    private const string Name = "faults.json";
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(5);

    private readonly Lock _writing = new();
    private byte[] _saved = [];

    /// <summary>Must run before the registry starts its pollers. An unreadable file is never written.</summary>
    protected override bool Restore()
    {
        if (storage.Read(Name, MaxBytes) is { } text)
        {
            registry.Restored = text.Length == 0 ? [] : Parse(text);
            return true;
        }
        return false;
    }

    private ImmutableArray<SavedFaults> Parse(byte[] text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, FaultJson.Default.FaultDocument) is { Version: Version } file
                ? file.Clusters
                : throw new JsonException($"its version is not {Version}");
        }
        catch (JsonException e)
        {
            storage.SetAside(Name, e.Message.TrimEnd('.'));
            return [];
        }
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
            var clusters = registry.Clusters.Select(poller => SavedFaults.From(poller.Publication.Analysis));
            var text = JsonSerializer.SerializeToUtf8Bytes(
                new(Version, [.. clusters]),
                FaultJson.Default.FaultDocument
            );
            if (!text.SequenceEqual(_saved) && storage.TryWrite(Name, text))
            {
                _saved = text;
            }
        }
        finally
        {
            _writing.Exit();
        }
    }
}
