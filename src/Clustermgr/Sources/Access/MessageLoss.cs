namespace Clustermgr.Sources.Access;

/// <summary>A run of readings in which an access service has lost one kind of message on the way to Kafka.</summary>
/// <param name="Delivered">The messages that have arrived since the last of these readings.</param>
public sealed record MessageLoss(DateTimeOffset First, DateTimeOffset Last, long Delivered)
{
    private const double MinShare = 0.05;

    /// <summary>A repair message counts as delivered while it is still being tried, so one proves nothing.</summary>
    private const int EndsAfterDelivered = 2;

    private static readonly TimeSpan MinHold = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(5);

    /// <summary>Adds the messages of one reading to a run. Returns null if there is no run afterwards.</summary>
    /// <param name="writes">The writes of that reading. If they fail too, the proxy may be down instead.</param>
    public static MessageLoss? Advance(MessageLoss? run, RequestCount messages, RequestCount writes, DateTimeOffset at)
    {
        if (messages.Failed > 0 && writes.ShowsFault(MinShare))
        {
            return run;
        }
        if (messages.Failed > 0 && messages.Failed >= MinShare * messages.All)
        {
            return new(run?.First ?? at, at, 0);
        }
        return run?.Delivered + messages.Succeeded is < EndsAfterDelivered and var delivered
            ? run! with
            {
                Delivered = delivered,
            }
            : null;
    }

    /// <summary>Whether messages keep getting lost. If no more are sent, a run counts for as long again as it has
    /// lasted: a short outage is soon forgotten, and rare messages still add up.</summary>
    public bool Lasts(DateTimeOffset now) =>
        Last > First && now - Last < MaxHold && (now - Last < MinHold || now - Last < Last - First);
}
