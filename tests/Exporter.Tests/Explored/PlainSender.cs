namespace ClustermgrExporter.Tests.Explored;

/// <summary>The yardstick for a sidecar. It analyzes that sidecar's responses as a central exporter would, and reports
/// every page, without any vote, filter or safeguard.</summary>
/// <param name="stored">The pages that the sidecar has stored under --storage.path. Both start from these.</param>
internal sealed class PlainSender(PageList? stored)
{
    private readonly ClusterMemory _restored = new() { Paging = new(stored?.Open ?? [], stored?.Timers ?? []) };
    private ClusterTracker? _tracker;
    private ClusterAnalysis? _analysis;

    public PageList Pages => _analysis?.Paging ?? _restored.Paging;

    public void Observe(ClusterSnapshot snapshot)
    {
        snapshot = snapshot with { Settings = snapshot.Settings with { Beside = null }, Sidecars = [] };
        _tracker ??= new(_restored);
        _analysis = _analysis is null ? new(snapshot, _restored) : _tracker.Advance(_analysis, snapshot);
    }
}
