namespace Clustermgr.Sources.Access;

/// <summary>The blobs of the last minute for which an access service has requested a repair, because a write or a read
/// has missed a shard.</summary>
/// <param name="Hosts">The blobnodes that have timed out since these messages began.</param>
public sealed record RepairDemand(ImmutableArray<RepairDemand.Reading> Readings, ImmutableHashSet<string> Hosts)
{
    private const int MaxBlobBytes = 4 << 20;

    public static readonly RepairDemand None = new([], []);

    public long Messages => Readings.Sum(reading => reading.Messages);

    public double MessagesPerSecond => Messages / Seconds;

    /// <summary>A lower bound: one write can have any number of blobs, and its bytes may not be counted.</summary>
    public double BlobsPerSecond => Readings.Sum(reading => reading.Blobs) / Seconds;

    private double Seconds => Math.Max(1, Readings.Sum(reading => reading.Length.TotalSeconds));

    public RepairDemand Add(AccessCounters before, AccessCounters now, DateTimeOffset at, TimeSpan length)
    {
        var blobs = Math.Max(
            now.Writes.Since(before.Writes).All,
            (now.WrittenBytes - before.WrittenBytes) / MaxBlobBytes
        );
        var messages = Math.Max(0, now.RepairMessages.Since(before.RepairMessages).All);
        var next = this with
        {
            Readings = [.. Readings.Where(old => at - old.At < TrafficWindow.Minute), new(at, length, messages, blobs)],
        };
        var late =
            from host in now.Timeouts
            where host.Value > before.Timeouts.GetValueOrDefault(host.Key)
            select host.Key;
        return next with { Hosts = next.Messages == 0 ? [] : Hosts.Union(late) };
    }

    public readonly record struct Reading(DateTimeOffset At, TimeSpan Length, long Messages, long Blobs);
}
