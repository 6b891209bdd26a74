namespace ClustermgrExporter.Tests.Explored;

/// <summary>The yardstick for a sidecar. It analyzes that sidecar's responses as a central exporter would, and reports
/// every page, without any vote, filter or safeguard.</summary>
internal sealed class PlainSender
{
    private readonly ClusterTracker _tracker = new(ClusterMemory.None);
    private ClusterAnalysis? _analysis;

    public IEnumerable<Page> Open => _analysis?.Paging.Open ?? [];

    public void Observe(ClusterSnapshot snapshot)
    {
        snapshot = snapshot with { Settings = snapshot.Settings with { Beside = null }, Sidecars = [] };
        _analysis = _analysis is null ? new(snapshot) : _tracker.Advance(_analysis, snapshot);
    }
}
