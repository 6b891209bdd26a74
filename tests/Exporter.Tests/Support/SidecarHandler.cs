namespace ClustermgrExporter.Tests.Support;

/// <summary>Connects to a simulated cluster from the host of a member, including its network partitions.</summary>
/// <param name="beside">The node id of that member; null for a separate host.</param>
internal sealed class SidecarHandler(SimulatedCluster cluster, TimeProvider clock, ulong? beside)
    : DelegatingHandler(new SimulatorHandler([cluster], clock))
{
    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnecting = new(ClustermgrTransport.OnConnecting);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        if (beside is not null && cluster.Update(() => IsPartitionedFrom(request.RequestUri!.Authority)))
        {
            if (request.Options.TryGetValue(OnConnecting, out var notify))
            {
                notify(false);
            }
            await Task.Delay(Timeout.InfiniteTimeSpan, clock, ct);
        }
        return await base.SendAsync(request, ct);
    }

    private bool IsPartitionedFrom(string host)
    {
        var members = cluster.State.Raft.Members;
        return members.FindLast(member => member.HttpHost == host) is { } target
            && target.Id != beside
            && members.Exists(member => (member == target || member.Id == beside) && member.IsolatedAt is not null);
    }
}
