namespace Clustermgr.Tests.Collection;

public sealed class ProbeBudgetTests
{
    [Fact]
    public async Task NoMoreThanTheCapRunAtOnceAndTheRestFollow()
    {
        var (budget, release, running) = (new ProbeBudget(), new TaskCompletionSource<int>(), 0);

        var probes = Enumerable
            .Range(0, 100)
            .Select(_ => budget.RunAsync(Probe, TestContext.Current.CancellationToken))
            .ToList();

        Assert.Equal(ProbeBudget.MaxConcurrent, running);
        release.SetResult(0);
        await Task.WhenAll(probes);
        Assert.Equal(100, running);

        Task<int> Probe()
        {
            Interlocked.Increment(ref running);
            return release.Task;
        }
    }
}
