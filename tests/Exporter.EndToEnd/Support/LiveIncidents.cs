namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Test fixture: one exporter with five clusters, four of which have an incident at the same time. Each test
/// awaits the incident that it checks.</summary>
public sealed class LiveIncidents : IAsyncLifetime
{
    internal const string Failover = "demo-1";
    internal const string Healthy = "demo-5";

    private static readonly string[] Members = ["1", "2", "3"];

    private readonly CancellationTokenSource _end = new();
    private ExporterProcess? _demo;
    private Keyboard? _keyboard;
    private AlertChain? _chain;

    internal AlertChain Chain => _chain!;

    /// <summary>The time at which all faults were injected.</summary>
    internal DateTimeOffset Fault { get; private set; }

    /// <summary>The node ID of the leader that was killed in the Failover cluster.</summary>
    internal double Killed { get; private set; }

    internal Task<LiveIncident> QuorumLost { get; private set; } = null!;

    internal Task<LiveIncident> NoLeader { get; private set; } = null!;

    internal Task<LiveIncident> Blind { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        if (!AlertChain.CanRun)
        {
            return;
        }
        var ct = _end.Token;
        _demo = await ExporterProcess.StartAsync(["demo", "--clusters=5"], ct);
        await _demo.ReadyAsync(ct);
        _keyboard = new Keyboard(_demo.Child);
        _chain = await AlertChain.StartAsync([_demo.Metrics], ct, await ShippedAlerts.PrintRulesAsync("--watchdog"));
        await Chain.WaitUntilHealthyAsync(5, ct);

        Killed = await LeaderAsync(Failover, ct);
        var leader = await LeaderAsync("demo-2", ct);
        var followers = Members.Where(member => member != $"{leader}").ToArray();
        Fault = TimeProvider.System.GetUtcNow();
        await _keyboard.TypeAsync(
            [
                $"{Failover} kill leader",
                .. followers.Select(member => $"demo-2 kill {member}"),
                .. Members.Select(member => $"demo-3 isolate {member}"),
                .. Members.Select(member => $"demo-4 kill {member}"),
            ],
            ct
        );
        // Keep the quorum lost beyond the delay no_leader, which must not cause a second page.
        QuorumLost = PlayAsync("demo-2", followers.Select(member => $"start {member}"), stop =>
            Chain.FiresForAsync("QuorumDown", "demo-2", TimeSpan.FromMinutes(1), stop)
        );
        NoLeader = PlayAsync("demo-3", Members.Select(member => $"heal {member}"), _ => Task.CompletedTask);
        Blind = PlayAsync("demo-4", Members.Select(member => $"start {member}"), _ => Task.CompletedTask);
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        if (_chain is not null)
        {
            await _chain.DisposeAsync();
        }
        _keyboard?.Dispose();
        if (_demo is not null)
        {
            await _demo.DisposeAsync();
        }
        _end.Dispose();
    }

    /// <summary>Waits until all incidents are over. Ignores their failures, which the test of each incident
    /// reports.</summary>
    internal async Task AllEndedAsync() =>
        await ((Task)Task.WhenAll(QuorumLost, NoLeader, Blind)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Asserts that the pager got exactly one QuorumDown with this cause in its title, and its
    /// resolution.</summary>
    internal void AssertPagedOnceFor(LiveIncident incident, string cause)
    {
        Assert.Equal([incident.Page, incident.Resolved], Chain.Receiver.Of(AlertChain.Pages, incident.Cluster));
        Assert.Equal(incident.Page.GroupKey, incident.Resolved.GroupKey);
        var alert = Assert.Single(incident.Page.Alerts);
        Assert.Equal("QuorumDown", alert.Name);
        Assert.Contains(cause, alert.Annotations["summary"], StringComparison.Ordinal);
        // The incident is too short for any ticket to be notified.
        Assert.DoesNotContain(Chain.Receiver.All, notification =>
            notification.Receiver == AlertChain.Tickets && notification.Cluster == incident.Cluster
        );
    }

    private Task<LiveIncident> PlayAsync(
        string cluster,
        IEnumerable<string> fixCommands,
        Func<CancellationToken, Task> paged
    ) =>
        LiveIncident.PlayAsync(
            Chain,
            cluster,
            Fault,
            paged,
            stop => _keyboard!.TypeAsync(fixCommands.Select(line => $"{cluster} {line}"), stop),
            _end.Token
        );

    private async Task<double> LeaderAsync(string cluster, CancellationToken ct) =>
        (await Chain.Prometheus.ValueAsync($"max(clustermgr_raft_leader_node_id{{cluster=\"{cluster}\"}})", ct))!.Value;
}
