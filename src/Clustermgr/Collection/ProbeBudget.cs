using System.Threading.Channels;

namespace Clustermgr.Collection;

public sealed class ProbeBudget
{
    public const int MaxConcurrent = 64;

    public const int MaxShare = 48;
    private const int MinShare = 4;
    private const double PerSecond = 20;

    private readonly Channel<bool> _running = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(MaxConcurrent) { AllowSynchronousContinuations = true }
    );
    private int _blobnodes;
    private int _rounds;

    /// <summary>Adjusts the number of blobnodes that share the budget; the argument may be negative.</summary>
    public void Add(int blobnodes) => Interlocked.Add(ref _blobnodes, blobnodes);

    /// <summary>Returns the probe interval of a healthy blobnode, stretched to stay within the total rate.</summary>
    public TimeSpan GetInterval(TimeSpan least) =>
        TimeSpan.FromSeconds(Math.Max(least.TotalSeconds, _blobnodes / PerSecond));

    /// <summary>Runs one cluster's probes. One of them always runs, so that the timeouts of other clusters cannot delay
    /// it. Further ones run only while concurrency slots are free.</summary>
    public async Task<TResult[]> RunAsync<THost, TResult>(
        List<THost> hosts,
        Func<THost, Task<TResult>> probe,
        int maxShare = MaxShare
    )
    {
        var (results, next) = (new TResult[hosts.Count], -1);
        var share = Math.Clamp(MaxShare / Interlocked.Increment(ref _rounds), MinShare, maxShare);
        List<Task> helpers = [];
        try
        {
            await WorkAsync(AddHelpers);
            return results;
        }
        finally
        {
            Interlocked.Decrement(ref _rounds);
            await Task.WhenAll(helpers);
        }

        void AddHelpers()
        {
            while (helpers.Count + 1 < share && next + 1 < hosts.Count && _running.Writer.TryWrite(true))
            {
                helpers.Add(HelpAsync());
            }
        }

        async Task HelpAsync()
        {
            try
            {
                await WorkAsync(null);
            }
            finally
            {
                _running.Reader.TryRead(out _);
            }
        }

        async Task WorkAsync(Action? whileProbing)
        {
            while (Interlocked.Increment(ref next) is var index && index < hosts.Count)
            {
                var probing = probe(hosts[index]);
                whileProbing?.Invoke();
                results[index] = await probing;
            }
        }
    }

    /// <summary>Runs one probe as soon as a concurrency slot is free.</summary>
    public async Task<TResult> RunOneAsync<TResult>(Func<Task<TResult>> probe, CancellationToken ct)
    {
        await _running.Writer.WriteAsync(true, ct);
        try
        {
            return await probe();
        }
        finally
        {
            _running.Reader.TryRead(out _);
        }
    }
}
