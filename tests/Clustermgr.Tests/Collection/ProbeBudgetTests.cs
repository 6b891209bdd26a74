namespace Clustermgr.Tests.Collection;

public sealed class ProbeBudgetTests
{
    [Fact]
    public async Task AClusterWhoseProbesHangLeavesSlotsForTheOthers()
    {
        var (budget, release, running) = (new ProbeBudget(), new TaskCompletionSource<int>(), 0);
        var (hosts, ct) = (Enumerable.Range(0, 100).ToList(), TestContext.Current.CancellationToken);

        var dark = budget.RunAsync(hosts, _ => Probe(), ct);
        Assert.Equal(hosts, await budget.RunAsync(hosts, Task.FromResult, ct));
        var second = budget.RunAsync(hosts, _ => Probe(), ct);

        Assert.Equal(ProbeBudget.MaxConcurrent, running);
        release.SetResult(0);
        await Task.WhenAll(dark, second);
        Assert.Equal(200, running);

        Task<int> Probe()
        {
            Interlocked.Increment(ref running);
            return release.Task;
        }
    }
}
