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
    public void DiskShowOverlapsTheTwoTimeouts()
    {
        _cli.Network = cluster => new DroppingHandler(cluster, [.. Rack], []);
        var began = _cli.Clock.GetUtcNow();

        Assert.Equal(1, _cli.Run("disk show 1").Exit);

        Assert.InRange((_cli.Clock.GetUtcNow() - began).TotalSeconds, 4, 5.9);
    }

    [Fact]
    public void StatusConfirmsEachUnreachableHostInLessThanTwoTimeouts()
    {
        var (failed, took) = RunStatus(Rack);

        Assert.Equal(Rack.Order(), failed.Order());
        Assert.InRange(took.TotalSeconds, 4, 5.9);
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(60, 1)]
    public void AProcessIsHungOnlyAfterTwoWholeTimeouts(int seconds, int hung)
    {
        _cli.Pass(10);
        _cli.Break("process 1 hung");
        using var recovery = _cli.Clock.CreateTimer(
            _ => _cli.Break("process 1 none"),
            null,
            TimeSpan.FromSeconds(seconds),
            Timeout.InfiniteTimeSpan
        );

        Assert.Equal(hung, RunStatus().Failed.Count);
    }

    [Fact]
    public void TheResultsBeforeTheDeadlineCountIfTooManyHostsAreUnreachable()
    {
        var (failed, _) = RunStatus(GetHosts(1, 2));

        // These retries find a free slot. The others resume on the thread pool, which the manual clock can outrun.
        Assert.InRange(failed.Count, ProbeBudget.MaxConcurrent - ProbeBudget.MaxShare, 2 * HostsPerIdc);
    }

    /// <summary>The hosts that were not probed in time may have failed like the others.</summary>
    [Fact]
    public void TheImpactIsUnknownIfFailingHostsLeaveNoTimeForOthers()
    {
        var (report, _) = Judge(GetHosts(0, 1, 2).Where((_, index) => index % 4 > 0));

        Assert.True(report.IsImpactUnknown);
        Assert.Contains(report.Notes, note => note.Contains("could not be probed in time", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(0, 1, 2)]
    public void AFirewallBeforeWholeIdcsLeavesTheImpactKnownAndIsNamed(params int[] idcs)
    {
        var (report, _) = Judge(GetHosts(idcs));

        Assert.False(report.IsImpactUnknown);
        Assert.Contains(
            $"this trusts the heartbeats of {idcs.Length * HostsPerIdc} blobnodes that no probe has reached",
            report.Notes
        );
    }

    /// <summary>The silent hosts are the first in the list, and more than can be probed before the deadline.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(0, 1)]
    public void SilentIdcsDoNotHideAFailedHostOfAnother(params int[] idcs)
    {
        var (report, _) = Judge([.. GetHosts(idcs), "10.1.2.99"]);

        Assert.Equal(Liveness.HostDown, report.Analysis.Services.Hosts.Find("http://10.1.2.99:8889")?.Liveness);
        Assert.False(report.IsImpactUnknown);
    }

    [Fact]
    public void AnIdcWhoseFirstHostsAreDownDoesNotPassForASilentOne()
    {
        var first = GetHosts(2).Order(StringComparer.Ordinal).Take(80);

        var (report, _) = Judge([.. GetHosts(0), .. first]);

        Assert.Contains(report.Analysis.Services.Hosts.Get(Liveness.HostDown), host => host.Idc == "z2");
    }

    [Fact]
    public void AnUnreachableRackLeavesTheImpactKnownWithoutTrustingHeartbeats()
    {
        var (report, _) = Judge(Rack);

        Assert.False(report.IsImpactUnknown);
        Assert.DoesNotContain(report.Notes, note => note.Contains("heartbeats", StringComparison.Ordinal));
    }

    [Fact]
    public void AFirewallThatDropsAllProbesCostsTwoTimeouts()
    {
        var (_, took) = RunStatus(GetHosts(0, 1, 2));

        Assert.Equal(6, took.TotalSeconds);
    }

    [Fact]
    public void HostsThatRefuseConnectionsWaitForTheirRetriesTogether()
    {
        var hosts = GetHosts(1, 2).ToList();

        var (failed, took) = RunStatus(refusing: hosts);

        Assert.Equal(hosts.Order(), failed.Order());
        Assert.InRange(took.TotalSeconds, 1, RunStatus().Took.TotalSeconds + 1.5);
    }

    [Fact]
    public void FortyFailuresBeforeTheFirstResponseAreNoFirewall()
    {
        string[] first = [.. GetHosts(0).Order(StringComparer.Ordinal).Take(40)];

        var (failed, _) = RunStatus(refusing: [.. first, "10.1.2.7"]);

        Assert.Contains("10.1.2.7", failed);
    }

    private static IEnumerable<string> GetHosts(params int[] idcs) =>
        from idc in idcs
        from host in Enumerable.Range(1, HostsPerIdc)
        select $"10.1.{idc}.{host}";

    private (List<string> Failed, TimeSpan Took) RunStatus(
        IEnumerable<string>? unreachable = null,
        IEnumerable<string>? refusing = null
    )
    {
        var (report, took) = Judge(unreachable, refusing);
        var failed = report.Analysis.Snapshot.Hosts.All.Where(host => host.Probes.Verdict > ProbeOutcome.Answers);
        return ([.. failed.Select(host => new Uri(host.Url).Host)], took);
    }

    private (StatusReport Report, TimeSpan Took) Judge(
        IEnumerable<string>? unreachable,
        IEnumerable<string>? refusing = null
    )
    {
        var status = new StatusCliFixture(_cli.Clock);
        var report = status.Judge(
            _ => new DroppingHandler(
                new SimulatorHandler([_cli.Cluster], _cli.Clock),
                [.. unreachable ?? []],
                [.. refusing ?? []]
            ),
            StatusCliFixture.Config(_cli.Cluster),
            new Removal(["10.1.0.1"], [], [])
        )[0];
        return (report, status.Took);
    }

    private sealed class DroppingHandler(HttpMessageHandler inner, HashSet<string> hosts, HashSet<string> refusing)
        : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
        {
            if (refusing.Contains(request.RequestUri!.Host))
            {
                throw new HttpRequestException("", new SocketException((int)SocketError.ConnectionRefused));
            }
            if (!hosts.Contains(request.RequestUri.Host))
            {
                return base.SendAsync(request, ct);
            }
            var never = new TaskCompletionSource<HttpResponseMessage>();
            ct.Register(() => never.TrySetCanceled(ct));
            return never.Task;
        }
    }
}
