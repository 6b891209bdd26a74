namespace ClustermgrExporter.Hosting;

/// <summary>Polls files such as secrets and certificates for changes. File system notifications are not used: they miss
/// the symbolic link swap with which Kubernetes updates a mounted secret.</summary>
internal sealed class FileWatcher : IDisposable
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly Func<IEnumerable<string>> _files;
    private readonly Func<Task<bool>> _reload;
    private readonly ITimer _timer;
    private (string, DateTime, long)[]? _lastStates;
    private int _checking;

    /// <param name="reload">Reloads the files and returns whether they are valid. After a failure it is retried at
    /// every check, because the missing file may not be among the watched files.</param>
    public FileWatcher(Func<IEnumerable<string>> files, Func<Task<bool>> reload, TimeProvider time)
    {
        _files = files;
        _reload = reload;
        _lastStates = GetStates();
        _timer = time.CreateTimer(_ => _ = CheckAsync(), null, Interval, Interval);
    }

    public void Dispose() => _timer.Dispose();

    private async Task CheckAsync()
    {
        if (Interlocked.Exchange(ref _checking, 1) == 1)
        {
            return; // The previous check is still running, for example on a hung network mount.
        }
        try
        {
            var now = GetStates();
            if (_lastStates is not null && now.AsSpan().SequenceEqual(_lastStates))
            {
                return;
            }
            _lastStates = now; // Set before the reload, so that the next check detects a concurrent change.
            if (!await _reload())
            {
                _lastStates = null;
            }
        }
        finally
        {
            Volatile.Write(ref _checking, 0);
        }
    }

    private (string, DateTime, long)[] GetStates() => [.. _files().Select(GetState)];

    private static (string Target, DateTime Modified, long Length) GetState(string path)
    {
        try
        {
            var file = new FileInfo(path);
            file = file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? file;
            return (file.FullName, file.LastWriteTimeUtc, file.Length);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (path, default, -1); // The file is missing, inaccessible, or a symbolic link loop.
        }
    }
}
