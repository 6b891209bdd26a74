namespace ClustermgrExporter.Tests.Explored;

/// <summary>The yardstick for a sidecar. It analyzes that sidecar's responses as a central exporter would, and reports
/// every page, without any vote, filter or safeguard.</summary>
/// <param name="restored">What the sidecar has restored from --storage.path. Both start from it.</param>
internal sealed class PlainSender(ClusterMemory restored)
{
    private ClusterTracker? _tracker;
    private ClusterAnalysis? _analysis;
    private ClusterSnapshot? _observed;

    public PageList Pages => _analysis?.Paging ?? restored.Paging;

    /// <summary>Must be called every second, to have the same rounds as the sidecar.</summary>
    public void Observe(ClusterSnapshot snapshot)
    {
        if (ReferenceEquals(snapshot, _observed))
        {
            return;
        }
        _observed = snapshot;
        snapshot = snapshot with { Settings = snapshot.Settings with { Beside = null }, Sidecars = [] };
        _tracker ??= new(restored);
        _analysis = _analysis is null ? new(snapshot, restored) : _tracker.Advance(_analysis, snapshot);
    }
}
