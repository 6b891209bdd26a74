using System.Threading.Channels;

namespace Clustermgr.Collection;

/// <summary>What the probes of blobnodes may cost, for all clusters of one process together.</summary>
public sealed class ProbeBudget
{
    public const int MaxConcurrent = 64;

    private const double PerSecond = 20;

    private readonly Channel<bool> _running = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(MaxConcurrent) { AllowSynchronousContinuations = true }
    );
    private int _blobnodes;

    /// <summary>Changes the number of blobnodes that share it.</summary>
    public void Add(int blobnodes) => Interlocked.Add(ref _blobnodes, blobnodes);

    /// <summary>The time between two probes of a healthy blobnode.</summary>
    public TimeSpan GetInterval(TimeSpan least) =>
        TimeSpan.FromSeconds(Math.Max(least.TotalSeconds, _blobnodes / PerSecond));

    /// <summary>Runs a probe once fewer than <see cref="MaxConcurrent"/> others do.</summary>
    public async Task<T> RunAsync<T>(Func<Task<T>> probe, CancellationToken ct)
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
