namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Keeps pending and firing alerts in a file, so that a restart during an incident neither resolves alerts nor
/// restarts their waiting time.</summary>
/// <param name="held">Locks the folder.</param>
internal sealed class AlertStateFile(string folder, FileStream held, ILogger log) : IAsyncDisposable
{
    private const int Version = 1;
    private const int MaxBytes = 64 << 20;

    /// <summary>A disk that hangs must not block the shutdown.</summary>
    private static readonly TimeSpan FinalWriteTimeout = TimeSpan.FromSeconds(2);

    private readonly string _path = Path.Combine(folder, "alerts.json");
    private string _saved = "";
    private double _savedAtSeconds = double.NegativeInfinity;
    private string _lastLogged = "";

    /// <summary>Returns null, and logs an error, if another exporter uses the folder: each would resolve the other's
    /// alerts.</summary>
    /// <param name="folder">Must exist.</param>
    public static AlertStateFile? Open(string folder, ILogger log)
    {
        try
        {
            var path = Path.Combine(folder, "alerts.lock");
            return new(folder, new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None), log);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            log.Error(
                "{Folder:l} cannot be used for the state of alerts: {Reason:l}; {Advice:l} Nothing is "
                    + "kept over a restart",
                folder,
                e.Message.TrimEnd('.'),
                e is UnauthorizedAccessException
                    ? $"give it to this user: chown -R {ShellText.Quote(Environment.UserName)}: "
                        + $"{ShellText.Quote(folder)}, and restart."
                    : "is another exporter using it?"
            );
            return null;
        }
    }

    /// <summary>Whether the last state could be written.</summary>
    public bool IsWritable => _lastLogged.Length == 0;

    /// <summary>Completes when the last state is written, or cannot be.</summary>
    public Task Written { get; private set; } = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAny(Written, Task.Delay(FinalWriteTimeout));
        await held.DisposeAsync();
    }

    /// <summary>Saves the state in the background if it has changed. A slow disk must not delay alerts: while it
    /// writes, nothing more is saved. A full one costs the saved state, not the alerts.</summary>
    /// <param name="sent">What Alertmanagers were told.</param>
    public void Save(
        IReadOnlyCollection<ClusterRuleEvaluator> clusters,
        ImmutableArray<SentAlert> sent,
        bool sends,
        double now,
        DateTimeOffset wall
    )
    {
        var kept = clusters.SelectMany(cluster => cluster.Active).ToList();
        var changes = string.Join(
            '\n',
            kept.Select(alert => $"{alert.Labels} {alert.State} {alert.WasSent} {alert.StartsAt:O}")
                .Concat(sent.Select(alert => $"{alert.Alertmanager} {string.Join(' ', alert.Labels)}"))
        );
        changes += sends;
        var isRecent = now - _savedAtSeconds < SavedAlerts.SaveInterval.TotalSeconds;
        if (!Written.IsCompleted || (IsWritable && changes == _saved && isRecent))
        {
            return;
        }
        var state = new SavedAlerts
        {
            Version = Version,
            SavedAt = wall,
            Sends = sends,
            Alerts = [.. kept.Select(alert => SavedAlert.Create(alert, now, wall))],
            Memory =
            [
                .. clusters
                    .SelectMany(cluster => cluster.GetSavedSamples())
                    .Where(sample => double.IsFinite(sample.Value)),
            ],
            Past = [.. clusters.SelectMany(cluster => cluster.GetSavedSeries())],
            Sent = sent,
        };
        var text = Serialize(state);
        if (text.Length > MaxBytes)
        {
            // What fires and what was told are worth more than the samples.
            text = Serialize(state with { Past = [], Memory = [] });
        }
        _saved = changes;
        _savedAtSeconds = now;
        Written = WriteAsync(text);
    }

    /// <summary>Returns null if there is no file, or if it is unusable, which is logged. All alerts then start from
    /// scratch.</summary>
    public SavedAlerts? Load(DateTimeOffset wall)
    {
        try
        {
            if (!File.Exists(_path))
            {
                return null;
            }
            if (new FileInfo(_path).Length > MaxBytes)
            {
                throw new InvalidDataException($"it has more than {MaxBytes >> 20} MiB");
            }
            var text = File.ReadAllBytes(_path);
            if (
                JsonSerializer.Deserialize(text, SavedAlertsJson.Default.SavedVersion)?.Version
                is var found
                    and not Version
            )
            {
                throw new InvalidDataException($"it is of version {found}, this program writes version {Version}");
            }
            var saved = JsonSerializer.Deserialize(text, SavedAlertsJson.Default.SavedAlerts)!;
            return saved.GetOutage(wall) > SavedAlerts.MaxAge ? null : saved;
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or JsonException or InvalidDataException)
        {
            ReportUnusable(e);
            return null;
        }
    }

    public void ReportUnusable(Exception reason) =>
        log.Warning(
            "{File:l} cannot be used: {Reason:l}; all alerts start from scratch, and the file is replaced",
            _path,
            reason.Message
        );

    private static byte[] Serialize(SavedAlerts state) =>
        JsonSerializer.SerializeToUtf8Bytes(state, SavedAlertsJson.Default.SavedAlerts);

    private async Task WriteAsync(byte[] text)
    {
        await Task.Yield();
        try
        {
            AtomicFile.Write(_path, text);
            _lastLogged = "";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (_lastLogged != e.Message)
            {
                log.Warning(
                    "{File:l} cannot be written: {Reason:l}; after a restart all alerts would start from scratch",
                    _path,
                    e.Message
                );
            }
            _lastLogged = e.Message;
        }
    }
}
