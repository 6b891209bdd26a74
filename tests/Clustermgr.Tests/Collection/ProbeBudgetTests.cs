namespace Clustermgr.Tests.Collection;

public sealed class ProbeBudgetTests
{
    [Fact]
    public async Task ClustersWhoseProbesHangDelayNoOtherAndOpenFewConnections()
    {
        const int Clusters = 300;
        var (budget, release, running) = (new ProbeBudget(), new TaskCompletionSource<int>(), 0);
        var hosts = Enumerable.Range(0, 100).ToList();

        List<Task> dark = [.. Enumerable.Range(0, Clusters).Select(_ => budget.RunAsync(hosts, _ => Probe()))];
        var healthy = budget.RunAsync(hosts, Task.FromResult);

        Assert.True(healthy.IsCompleted);
        Assert.Equal(hosts, await healthy);
        Assert.Equal(ProbeBudget.MaxConcurrent + Clusters, running);
        release.SetResult(0);
        await Task.WhenAll(dark);
        Assert.Equal(Clusters * hosts.Count, running);

        Task<int> Probe()
        {
            Interlocked.Increment(ref running);
            return release.Task;
        }
    }
}
