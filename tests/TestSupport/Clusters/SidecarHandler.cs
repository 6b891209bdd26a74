using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Connects to a simulated cluster from the host of a member, including its network partitions.</summary>
/// <param name="beside">The node id of that member; null for a separate host.</param>
internal sealed class SidecarHandler(SimulatedCluster cluster, TimeProvider clock, ulong? beside)
    : DelegatingHandler(new SimulatorHandler([cluster], clock))
{
    private static readonly HttpRequestOptionsKey<Action<bool>> OnConnecting = new(ClustermgrTransport.OnConnecting);

    public static Uri OwnUrl { get; } = new("http://127.0.0.1:19998/");

    /// <summary>Returns the report of a node's sidecar; null if none is running.</summary>
    public Func<int, SidecarReport?> FindReport { get; init; } = _ => null;

    public bool NeedsLogin { get; init; }

    /// <summary>The simulated access service that this host has on 127.0.0.1.</summary>
    public Uri? LoopbackAccess { get; init; }

    /// <summary>Whether packets to an address are dropped, apart from partitions of the members.</summary>
    public Func<Uri, bool> IsBlocked { get; init; } = _ => false;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        var url = request.RequestUri!;
        if (beside is not null && (IsBlocked(url) || cluster.Update(() => IsPartitionedFrom(url.Host))))
        {
            if (request.Options.TryGetValue(OnConnecting, out var notify))
            {
                notify(false);
            }
            await Task.Delay(Timeout.InfiniteTimeSpan, clock, ct);
        }
        if (url.IsLoopback && url.Port == LoopbackAccess?.Port)
        {
            request.RequestUri = new(LoopbackAccess, url.PathAndQuery);
        }
        return url.Port == OwnUrl.Port ? AskSidecar(url) : await base.SendAsync(request, ct);
    }

    private HttpResponseMessage AskSidecar(Uri url)
    {
        var node = int.Parse(url.Host.Split('.')[^1], CultureInfo.InvariantCulture);
        var sidecar = FindReport(node) ?? throw new HttpRequestException("refused");
        var body =
            url.AbsolutePath == ExporterDocument.Path
                ? JsonSerializer.Serialize(new { sidecar }, JsonSerializerOptions.Web)
                : $$"""{ "cluster": { "memberList": [{ "nodeId": "{{node}}", "name": "{{url.Host}}:9998" }] } }""";
        return NeedsLogin ? new(HttpStatusCode.Unauthorized) : new() { Content = new StringContent(body) };
    }

    private bool IsPartitionedFrom(string host)
    {
        var members = cluster.State.Raft.Members;
        return members.FindLast(member => member.HttpHost.StartsWith($"{host}:", StringComparison.Ordinal))
                is { } target
            && target.Id != beside
            && members.Exists(own =>
                own.Id == beside && ((own.IsolatedAt ?? target.IsolatedAt) is not null || own.IsApartFrom(target))
            );
    }
}
