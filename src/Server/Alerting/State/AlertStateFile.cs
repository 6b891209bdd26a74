using System.Text.Json.Serialization;
using ClustermgrExporter.Alerting.Evaluation;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Alerting.State;

/// <summary>Persists pending and firing alerts, so that a restart during an incident neither resolves alerts nor resets
/// their pending time.</summary>
internal sealed class AlertStateFile(StorageDirectory storage) : IAsyncDisposable
{
    private const int MaxBytes = 64 << 20;

    /// <summary>Limits the wait for the last write, so that a hung disk cannot block shutdown.</summary>
    private static readonly TimeSpan FinalWriteTimeout = TimeSpan.FromSeconds(2);

    private readonly StateFile<SavedAlerts> _file = new(
        storage,
        "alerts.json",
        SavedAlertsJson.Default.SavedAlerts,
        MaxBytes
    )
    {
        Consequence = "all alerts start from scratch",
    };

    private string _saved = "";
    private double _savedAtSeconds = double.NegativeInfinity;

    /// <summary>Whether the storage directory is locked by this process and the state file has no I/O error.</summary>
    public bool IsWritable => _file is { IsOwned: true, HasProblem: false };

    /// <summary>Completes when the latest write has succeeded or failed.</summary>
    public Task Written { get; private set; } = Task.CompletedTask;

    public async ValueTask DisposeAsync() =>
        await Written.WaitAsync(FinalWriteTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Saves the state in the background if it has changed or a periodic save is due. The save is skipped
    /// while a write is in progress, so that a slow or full disk never delays alerts.</summary>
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
                .Concat(
                    sent.Select(alert => $"{alert.Alertmanager} {alert.Unconfirmed} {string.Join(' ', alert.Labels)}")
                )
        );
        changes += sends;
        var isRecent = now - _savedAtSeconds < SavedAlerts.SaveInterval.TotalSeconds;
        if (!_file.IsOwned || !Written.IsCompleted || (IsWritable && changes == _saved && isRecent))
        {
            return;
        }
        var alerts = kept.Select(alert => SavedAlert.Create(alert, now, wall));
        var state = new SavedAlerts(StoredVersion.Current, wall, sends, [.. alerts])
        {
            Memory = [.. clusters.SelectMany(cluster => cluster.GetSavedSamples())],
            Past = [.. clusters.SelectMany(cluster => cluster.GetSavedSeries())],
            Sent = sent,
            HourlyGrowth = clusters
                .Where(cluster => cluster.Listing.Space.HourlyGrowth is > 0 and < double.PositiveInfinity)
                .ToDictionary(cluster => cluster.Cluster, cluster => cluster.Listing.Space.HourlyGrowth!.Value),
        };
        var text = _file.Serialize(state);
        if (text.Length > MaxBytes)
        {
            // The state is too large: drop the samples and keep the alerts, which matter more.
            text = _file.Serialize(state with { Past = [], Memory = [] });
        }
        _saved = changes;
        _savedAtSeconds = now;
        Written = WriteAsync(text);
    }

    /// <summary>Writes on a thread-pool thread, so that a slow disk does not delay rule evaluation.</summary>
    private async Task WriteAsync(byte[] text)
    {
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        _file.TryWrite(text);
    }

    /// <summary>Loads the saved state. Returns null if the file is missing or unusable. Of an old one, only the samples
    /// still count.</summary>
    public SavedAlerts? Load(DateTimeOffset wall)
    {
        SavedAlerts? saved = null;
        _file.Load(document => saved = document);
        return saved?.GetOutage(wall) > SavedAlerts.MaxAge
            ? new(saved.Version, saved.SavedAt, Sends: false, []) { Past = saved.Past }
            : saved;
    }

    public void ReportUnusable(Exception reason) => _file.SetAside(reason);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    UseStringEnumConverter = true
)]
[JsonSerializable(typeof(SavedAlerts))]
internal sealed partial class SavedAlertsJson : JsonSerializerContext;
