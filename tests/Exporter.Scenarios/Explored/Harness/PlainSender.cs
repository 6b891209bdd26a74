namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>The yardstick for a sidecar. It analyzes that sidecar's responses as a central exporter would, and reports
/// every page, without any vote, filter or safeguard.</summary>
internal sealed class PlainSender
{
    private ClusterMemory _kept = ClusterMemory.None;
    private ClusterTracker? _tracker;
    private ClusterAnalysis? _analysis;
    private ClusterSnapshot? _observed;

    /// <summary>A page from before a restart may have resolved meanwhile, so it counts once its fault is
    /// seen.</summary>
    public IEnumerable<Page> Pages => (_analysis?.Paging.Open ?? []).Where(page => page.IsProven);

    /// <summary>Keeps its own pages and timers, so that a sidecar which loses some in a restart falls behind.</summary>
    public void Restart()
    {
        var memory = _analysis?.Memory ?? _kept;
        var pages = memory.Paging.Open.Select(page => page with { State = PageState.Held, IsProven = false });
        _kept = new()
        {
            Paging = new([.. pages], memory.Paging.Timers),
            Outages = memory.Outages,
            HungDisks = memory.HungDisks,
            MemberFault = memory.MemberFault,
            Requests = memory.Requests,
        };
        (_tracker, _analysis) = (null, null);
    }

    /// <summary>Must be called every second, to have the same rounds as the sidecar.</summary>
    public void Observe(ClusterSnapshot snapshot)
    {
        if (ReferenceEquals(snapshot, _observed))
        {
            return;
        }
        _observed = snapshot;
        var role = snapshot.Settings.Role is LoneSidecar ? snapshot.Settings.Role : new CentralExporter();
        snapshot = snapshot with { Settings = snapshot.Settings with { Role = role }, Sidecars = [] };
        _tracker ??= new(_kept);
        _analysis = _analysis is null ? new(snapshot, _kept) : _tracker.Advance(_analysis, snapshot);
    }
}
