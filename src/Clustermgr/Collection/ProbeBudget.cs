using System.Threading.Channels;

namespace Clustermgr.Collection;

/// <summary>What the probes of blobnodes may cost, for all clusters of one process together.</summary>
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

    /// <summary>Changes the number of blobnodes that share it.</summary>
    public void Add(int blobnodes) => Interlocked.Add(ref _blobnodes, blobnodes);

    /// <summary>The time between two probes of a healthy blobnode.</summary>
    public TimeSpan GetInterval(TimeSpan least) =>
        TimeSpan.FromSeconds(Math.Max(least.TotalSeconds, _blobnodes / PerSecond));

    /// <summary>Runs the probes of one cluster's round. The round gets a share of the slots, never all, so that
    /// a cluster whose probes all time out does not delay the others.</summary>
    public async Task<TResult[]> RunAsync<THost, TResult>(
        List<THost> hosts,
        Func<THost, Task<TResult>> probe,
        CancellationToken ct
    )
    {
        var (results, next) = (new TResult[hosts.Count], -1);
        var share = Math.Max(MinShare, MaxShare / Interlocked.Increment(ref _rounds));
        try
        {
            await Task.WhenAll(hosts.Take(share).Select(_ => WorkAsync()));
            return results;
        }
        finally
        {
            Interlocked.Decrement(ref _rounds);
        }

        async Task WorkAsync()
        {
            while (Interlocked.Increment(ref next) is var index && index < hosts.Count)
            {
                await _running.Writer.WriteAsync(true, ct);
                try
                {
                    results[index] = await probe(hosts[index]);
                }
                finally
                {
                    _running.Reader.TryRead(out _);
                }
            }
        }
    }
}
