namespace ClustermgrSimulator.Access;

/// <summary>The requests of clients so far, counted by a process or not, and those that failed by a fault. Clients send
/// as many reads as writes.</summary>
public readonly record struct SentRequests(long Writes, long FailedWrites, long FailedReads)
{
    public long All => 2 * Writes;

    public long Failed => FailedWrites + FailedReads;
}
