namespace ClustermgrExporter.Tests.Commands.Disks;

/// <summary>A command probes all blobnodes. It must not wait for their timeouts one after another.</summary>
public sealed class UnreachableRackTests : IDisposable
{
    private const int HostsPerIdc = 100;

    private readonly AdminCliFixture _cli = new(new() { BlobnodesPerIdc = HostsPerIdc, DisksPerBlobnode = 1 });

    /// <summary>The hosts of a rack are not neighbors in a list, and their heartbeats have not expired yet.</summary>
    private static IEnumerable<string> Rack => Enumerable.Range(1, 20).Select(host => $"10.1.1.{5 * host}");

    public void Dispose() => _cli.Dispose();

    [Fact]
    public void DiskShowTakesTwoTimeouts()
    {
        _cli.Network = cluster => Drop(cluster, Rack);
        var began = _cli.Clock.GetUtcNow();

        Assert.Equal(1, _cli.Run("disk show 1").Exit);

        Assert.InRange((_cli.Clock.GetUtcNow() - began).TotalSeconds, 6, 10);
    }

    [Fact]
    public void StatusConfirmsEachUnreachableHostWithinTwoTimeouts()
    {
        var (failed, took) = RunStatus(Rack);

        Assert.Equal(Rack.Order(), failed.Order());
        Assert.InRange(took.TotalSeconds, 6, 10);
    }

    [Fact]
    public void TheResultsBeforeTheDeadlineCountIfTooManyHostsAreUnreachable()
    {
        var (failed, _) = RunStatus(GetHosts(1, 2));

        Assert.InRange(failed.Count, ProbeBudget.MaxShare, 2 * HostsPerIdc);
    }

    [Fact]
    public void AFirewallThatDropsAllProbesCostsTwoTimeouts()
    {
        var (_, took) = RunStatus(GetHosts(0, 1, 2));

        Assert.InRange(took.TotalSeconds, 6, 7);
    }

    private static IEnumerable<string> GetHosts(params int[] idcs) =>
        from idc in idcs
        from host in Enumerable.Range(1, HostsPerIdc)
        select $"10.1.{idc}.{host}";

    private (List<string> Failed, TimeSpan Took) RunStatus(IEnumerable<string> unreachable)
    {
        var status = new StatusCliFixture(_cli.Clock);
        var report = status.Judge(
            _ => Drop(new SimulatorHandler([_cli.Cluster], _cli.Clock), unreachable),
            StatusCliFixture.Config(_cli.Cluster),
            new Removal(["10.1.0.1"], [], [])
        )[0];
        var failed = report.Analysis.Snapshot.Hosts.All.Where(host => host.Probes.Verdict > ProbeOutcome.Answers);
        return ([.. failed.Select(host => new Uri(host.Url).Host)], status.Took);
    }

    private static DroppingHandler Drop(HttpMessageHandler cluster, IEnumerable<string> hosts) =>
        new(cluster, [.. hosts]);

    private sealed class DroppingHandler(HttpMessageHandler inner, HashSet<string> hosts) : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            if (!hosts.Contains(request.RequestUri!.Host))
            {
                return base.SendAsync(request, ct);
            }
            var never = new TaskCompletionSource<HttpResponseMessage>();
            ct.Register(() => never.TrySetCanceled(ct));
            return never.Task;
        }
    }
}
