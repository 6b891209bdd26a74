using Clustermgr.Client;

namespace Clustermgr.Sources.Stat;

/// <param name="Polls">The number of requests since startup, indexed by <see cref="Outcome"/>.</param>
public sealed record EndpointTally(ImmutableArray<long> Polls, TimeSpan? Took, DateTimeOffset? LastSuccess)
{
    public Outcome? Outcome { get; init; }

    public DateTimeOffset? At { get; init; }

    public static readonly EndpointTally Zero = new([.. new long[PollLabels.Outcomes.Length]], null, null);
}
