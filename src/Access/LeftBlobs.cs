using Clustermgr.Sources.Services;

namespace ClustermgrExporter.Access;

/// <summary>Tracks the canary's blobs: one kept per code mode, and the rest queued for deletion. Failed deletions are
/// retried with backoff, and never delay new ones.</summary>
internal sealed class LeftBlobs(TimeProvider time)
{
    /// <summary>A day's worth of blobs. If deletions fail for longer, the oldest blobs are leaked.</summary>
    private const int MaxCount = 2880;

    /// <summary>The access service rejects a request to delete more than 1,024 blobs.</summary>
    private const int MaxAtOnce = 1000;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    private readonly Lock _changing = new();
    private readonly List<Entry> _queue = [];

    /// <summary>The last good blob by code mode number; key 0 is for a mode that the access service chose.</summary>
    private readonly Dictionary<int, StoredBlob> _kept = [];

    public StoredBlob? FindKept(CodeMode? mode)
    {
        lock (_changing)
        {
            return _kept.GetValueOrDefault(mode?.Number ?? 0);
        }
    }

    public void Add(StoredBlob blob)
    {
        lock (_changing)
        {
            // Drop the payload: deleting needs only the location, and the queue can hold a day's worth of blobs.
            _queue.Add(new(blob with { Data = [] }));
            if (_queue.Count > MaxCount)
            {
                _queue.RemoveAt(0);
            }
        }
    }

    /// <summary>Keeps a verified blob for later reads, and queues the previously kept blob for deletion.</summary>
    public void Keep(CodeMode? mode, StoredBlob blob)
    {
        lock (_changing)
        {
            var before = FindKept(mode);
            if (before == blob)
            {
                return;
            }
            _queue.RemoveAll(queued => queued.Blob.Id == blob.Id);
            _kept[mode?.Number ?? 0] = blob;
            if (before is not null)
            {
                Add(before);
            }
        }
    }

    /// <summary>Deletes the blobs that are due: first attempts in one request, and retries in another.</summary>
    /// <param name="delete">Returns the blobs that could not be deleted; null if the whole request failed.</param>
    /// <param name="isLast">True at shutdown, to also delete kept blobs and ignore the backoff.</param>
    public async Task DeleteAsync(
        Func<IReadOnlyCollection<StoredBlob>, CancellationToken, Task<List<StoredBlob>?>> delete,
        bool isLast,
        CancellationToken ct
    )
    {
        if (isLast)
        {
            _kept.Values.ToList().ForEach(Add);
            _kept.Clear();
        }
        var now = time.GetUtcNow();
        foreach (
            var group in _queue
                .Where(entry => isLast || entry.Due <= now)
                .ToLookup(entry => entry.Pause == TimeSpan.Zero)
        )
        {
            var tried = group.Take(MaxAtOnce).ToList();
            var failed = await delete([.. tried.Select(entry => entry.Blob)], ct);
            foreach (var entry in tried.Where(entry => failed?.Contains(entry.Blob) is not false))
            {
                entry.Pause =
                    entry.Pause == TimeSpan.Zero ? FirstPause
                    : entry.Pause < LongestPause / 2 ? entry.Pause * 2
                    : LongestPause;
                entry.Due = now + entry.Pause;
            }
            _queue.RemoveAll(entry => tried.Contains(entry) && entry.Due <= now);
        }
    }

    private sealed class Entry(StoredBlob blob)
    {
        public StoredBlob Blob { get; } = blob;

        public TimeSpan Pause { get; set; }

        public DateTimeOffset Due { get; set; }
    }
}
