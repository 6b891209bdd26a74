using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace Clustermgr.Analysis.Clients;

/// <summary>How long this cluster's requests take, over all access services and across their restarts.</summary>
public sealed record ClientLatency
{
    public static readonly ClientLatency None = new();

    private static readonly TimeSpan ShownFor = TimeSpan.FromMinutes(5);

    /// <summary>At low traffic, the verdict reaches this far back to find enough writes.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    /// <summary>The requests since the exporter started.</summary>
    public Durations Total { get; private init; } = Durations.None;

    /// <summary>Oldest first.</summary>
    private ImmutableArray<Reading> Readings { get; init; } = [];

    /// <summary>The requests of the last five minutes.</summary>
    public Durations GetRecent(DateTimeOffset now) =>
        Readings.FirstOrDefault(reading => now - reading.At < ShownFor) is { } oldest
            ? Total.Since(oldest.TotalBefore)!
            : Durations.None;

    /// <summary>How far back <see cref="GetRecent"/> reaches: less in a new process, or a one-off check.</summary>
    public static string DescribePeriod(ClusterSnapshot snapshot) =>
        snapshot.At - snapshot.BeganAt is var watched && watched < ShownFor
            ? DurationText.FormatRough(watched)
            : DurationText.Format(ShownFor);

    /// <summary>Returns the writes of the last minute, with their time on blobnodes. At low traffic, the period grows
    /// until it has 50 writes. Blobs is the number of blobs that the cluster has stored meanwhile. Blobs is null after
    /// a pause, because the counters of blobnodes are read less often, and lag behind the writes.</summary>
    internal (Histogram Writes, double? Blobs, int Minutes) GetNewestWrites(DateTimeOffset now)
    {
        var (writes, blobs, earlier, oldest) = (Histogram.Empty, (double?)0, (double?)0, now);
        for (var i = Readings.Length - 1; i >= 0 && now - Readings[i].At < Retention; i--)
        {
            if (writes.Count >= TrafficWindow.EnoughRequests && now - Readings[i].At >= TrafficWindow.Minute)
            {
                break;
            }
            (writes, blobs) = (writes.Add(Readings[i].WritesOnBlobnodes), blobs + Readings[i].Blobs);
            (earlier, oldest) = (earlier + Readings[i].EarlierBlobs, Readings[i].At);
        }
        // Blobs are counted in the widest code mode, which has up to ten times the shards of a small write.
        return (writes, earlier >= writes.Count / 10.0 ? blobs : null, (int)(now - oldest).TotalMinutes + 1);
    }

    /// <param name="read">The access services that have a new sample.</param>
    internal ClientLatency Add(ImmutableArray<AccessRecord> read, TrafficSample newest, ClusterSnapshot snapshot)
    {
        var (all, onBlobnodes) = (Durations.None, Histogram.Empty);
        foreach (var access in read)
        {
            if (access.NewDurations is { } durations && (durations.AreOnBlobnodes || !access.IsShared))
            {
                all = all.Add(durations);
                onBlobnodes = durations.AreOnBlobnodes ? onBlobnodes.Add(durations.Writes) : onBlobnodes;
            }
        }
        if (all.IsEmpty && Total.IsEmpty)
        {
            return this;
        }
        var seconds = newest.Length.TotalSeconds;
        return new()
        {
            Total = Total.Add(all),
            Readings =
            [
                .. Readings.SkipWhile(old => newest.At - old.At >= Retention),
                new(
                    newest.At,
                    Total,
                    onBlobnodes,
                    seconds * snapshot.ClientBlobsPerSecond,
                    seconds * snapshot.EarlierBlobsPerSecond
                ),
            ],
        };
    }

    private sealed record Reading(
        DateTimeOffset At,
        Durations TotalBefore,
        Histogram WritesOnBlobnodes,
        double? Blobs,
        double? EarlierBlobs
    );
}
