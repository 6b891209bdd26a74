using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Storage;

/// <summary>The directory of --storage.path. An unreadable file is never overwritten. Each problem is logged once,
/// and exported as a metric until it is fixed.</summary>
internal sealed class StorageDirectory(string directory, ILogger log) : IDisposable
{
    private static readonly TimeSpan MaxWriteTime = TimeSpan.FromMinutes(1);

    private const string LockFile = "alerts.lock";

    private readonly Lock _locking = new();
    private readonly ConcurrentDictionary<string, string> _problems = new(StringComparer.Ordinal);
    private FileStream? _lock;
    private bool _isDisposed;

    /// <summary>The current error message for each file that has a problem, by file name.</summary>
    public IReadOnlyDictionary<string, string> Problems => _problems;

    /// <summary>The clock by which a write counts as hung.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Locks a directory that nobody has named; null if it is missing, in use, or another user's or
    /// exporter's. Root may write to the directory of a service, and would erase the state of its clusters.</summary>
    /// <param name="listen">The addresses of this exporter's web server.</param>
    /// <param name="refusal">Says whose state the directory has, and how to take it over; otherwise null.</param>
    public static StorageDirectory? Claim(
        string directory,
        string listen,
        IEnumerable<string> clusters,
        ILogger log,
        out string? refusal
    )
    {
        refusal = null;
        if (!Directory.Exists(directory) || FileOwner.Find(directory)?.User != FileOwner.OfProcess?.User)
        {
            return null;
        }
        refusal = StorageOwner.DescribeOther(directory, listen, clusters);
        if (refusal is not null)
        {
            log.Warning("nothing is saved: {Refusal:l}; otherwise give this one its own --storage.path", refusal);
            return null;
        }
        var storage = new StorageDirectory(directory, log);
        return storage.TryLock() ? storage : null;
    }

    /// <summary>Takes the directory lock if it is free, and returns whether this process holds it. During a rolling
    /// update the previous exporter still holds the lock; two writers would resolve each other's alerts.</summary>
    public bool TryLock()
    {
        lock (_locking)
        {
            return !_isDisposed
                && (
                    _lock is not null
                    || Try(LockFile, "cannot be locked, so nothing is saved", path =>
                        _lock = new(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None)
                    )
                );
        }
    }

    /// <summary>Reads a whole file. A file above the size limit is renamed and treated as missing.</summary>
    /// <returns>An empty array if the file is missing; null if it cannot be read.</returns>
    public byte[]? Read(string name, int maxBytes)
    {
        byte[] content = [];
        return TryRead(name, maxBytes, file => file.ReadExactly(content = new byte[file.Length])) ? content : null;
    }

    /// <summary>The same for a file that is too large to hold twice.</summary>
    /// <returns>False if it cannot be read.</returns>
    public bool TryRead(string name, int maxBytes, Action<Stream> read)
    {
        return Try(name, "cannot be read, and is left as it is", ReadFile);

        void ReadFile(string path)
        {
            if (!Path.Exists(path))
            {
                return;
            }
            using var file = File.OpenRead(path);
            if (file.Length > maxBytes)
            {
                MoveAside(path, $"it is larger than {ByteSizeText.Format(maxBytes)}");
                return;
            }
            read(file);
        }
    }

    /// <summary>Whether an exporter has ever kept its state in the directory.</summary>
    public static bool WasUsed(string directory) => File.Exists(Path.Combine(directory, LockFile));

    public DateTimeOffset GetWriteTime(string name) => File.GetLastWriteTimeUtc(Path.Combine(directory, name));

    public bool TryWrite(string name, byte[] content) => TryWrite(name, file => file.Write(content));

    public bool TryWrite(string name, Action<Stream> write)
    {
        const string Failure = "cannot be written, so a restart would lose its newest data";
        return Try(name, Failure, Write);

        void Write(string path)
        {
            using var hung = Time.CreateTimer(
                _ => Report(name, Failure, "its disk has not answered for a minute"),
                null,
                MaxWriteTime,
                Timeout.InfiniteTimeSpan
            );
            AtomicFile.Write(path, write);
        }
    }

    /// <summary>Renames an unusable file, so that it is preserved and a new file can take its place.</summary>
    public void SetAside(string name, string reason) => Try(name, "cannot be renamed", path => MoveAside(path, reason));

    public void Dispose()
    {
        lock (_locking)
        {
            _isDisposed = true;
            _lock?.Dispose();
        }
    }

    private void MoveAside(string path, string reason)
    {
        var aside = Enumerable
            .InfiniteSequence(1, 1)
            .Select(n => $"{path}.unread{n}")
            .First(name => !Path.Exists(name));
        File.Move(path, aside);
        log.Warning("{File:l} cannot be used: {Reason:l}; it is kept as {Aside:l}", path, reason, aside);
    }

    private bool Try(string name, string failure, Action<string> action)
    {
        var path = Path.Combine(directory, name);
        try
        {
            action(path);
            _problems.TryRemove(name, out _);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var reason =
                e is UnauthorizedAccessException
                    ? $"access is denied; run chown -R {ShellText.Quote(Environment.UserName)}: "
                        + ShellText.Quote(directory)
                    : e.Message.TrimEnd('.');
            Report(name, failure, reason);
            return false;
        }
    }

    private void Report(string name, string failure, string reason)
    {
        var problem = Incident.Shorten($"{Path.Combine(directory, name)} {failure}: {reason}");
        if (_problems.GetValueOrDefault(name) != problem)
        {
            log.Warning("{Problem:l}", _problems[name] = problem);
        }
    }
}
