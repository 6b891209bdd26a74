using Clustermgr.Client;
using Clustermgr.Sources;

namespace Clustermgr.Collection;

/// <summary>A series of reads. A member that times out twice is skipped for the rest of the series.</summary>
internal sealed class ReadRound(ClusterCollector cluster, Endpoint endpoint)
{
    private readonly Dictionary<int, int> _timeouts = [];

    /// <summary>The endpoint under which the next requests are counted.</summary>
    public Endpoint Endpoint { get; set; } = endpoint;

    /// <summary>Tries members in the order of <see cref="MemberSelector"/> until one gives a final result.</summary>
    /// <returns>The value or the last failure; null if no member could be queried.</returns>
    public async Task<Answer<T>?> AskAsync<T>(
        Func<ClustermgrClient, Task<Answer<T>>> send,
        Func<ClusterSnapshot, T, DateTimeOffset, ClusterSnapshot>? apply = null
    )
        where T : class
    {
        Answer<T>? last = null;
        var skipped = _timeouts.Keys.Where(member => _timeouts[member] >= MemberSelector.ParallelReads).ToHashSet();
        while (MemberSelector.SelectNext(cluster.State.Analysis, skipped.Contains) is { } member)
        {
            skipped.Add(member);
            last = await cluster.AskAsync(member, Endpoint, send, apply);
            _timeouts[member] = _timeouts.GetValueOrDefault(member) + (last.Value.Outcome == Outcome.Timeout ? 1 : 0);
            if (MemberSelector.IsFinal(cluster.State.Analysis, member, last.Value.Outcome))
            {
                break;
            }
        }
        return last;
    }
}
