using Clustermgr.Client;
using Clustermgr.Sources.Disks;

namespace Clustermgr.Sources;

/// <summary>What the exporter has tried to read, and which requests have failed.</summary>
/// <param name="Attempted">The endpoints of which a round of reads has ended, successful or not.</param>
/// <param name="Unread">Sorted by request. An entry goes when its request succeeds, or is no longer sent.</param>
public sealed record ReadLog(ImmutableArray<Endpoint> Attempted, ImmutableArray<UnreadSource> Unread) : ISourceRecord
{
    public static readonly ReadLog None = new([], []);

    /// <summary>A request that a new process has not sent by then is no longer needed. This is shorter than the delay
    /// of StaleData.</summary>
    private static readonly TimeSpan FirstTriedWithin = TimeSpan.FromMinutes(2);

    public bool WasAttempted(Endpoint endpoint) => Attempted.Contains(endpoint);

    static ClusterSnapshot ISourceRecord.DropStale(ClusterSnapshot snapshot)
    {
        if (snapshot.Reads.Unread.IsEmpty)
        {
            return snapshot;
        }
        var settings = snapshot.Settings;
        TimeSpan[] intervals =
        [
            HostChunks.ScanInterval,
            settings.TaskInterval,
            settings.DiskInterval,
            settings.ServiceInterval,
            settings.SchedulerInterval,
        ];
        var retriedWithin = intervals.Max() + TimeSpan.FromMinutes(1);
        return snapshot.WithUnread(
            snapshot.Reads.Unread.RemoveAll(source =>
                snapshot.At > (source.At + retriedWithin ?? snapshot.BeganAt + FirstTriedWithin)
            )
        );
    }

    static ClusterSnapshot ISourceRecord.CarryOver(ClusterSnapshot snapshot, ClusterSnapshot initial) => snapshot;
}

public static class ReadLogUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <summary>Records that a round of reads has ended, successful or not.</summary>
        public ClusterSnapshot NoteRound(Endpoint endpoint) =>
            before.Reads.WasAttempted(endpoint)
                ? before
                : before with
                {
                    Reads = before.Reads with { Attempted = before.Reads.Attempted.Add(endpoint) },
                };

        /// <summary>Records the result of one request.</summary>
        /// <param name="failure">Null if the request has succeeded.</param>
        public ClusterSnapshot NoteRead(string group, string request, string? failure, DateTimeOffset at)
        {
            var known = before.Reads.Unread.FirstOrDefault(source => source.Request == request);
            if (known is null && failure is null)
            {
                return before;
            }
            var others = before.Reads.Unread.RemoveAll(source => source.Request == request);
            return before.WithUnread(
                failure is null
                    ? others
                    : others
                        .Add(new(group, request, failure, known?.Since ?? at, at))
                        .Sort((first, second) => string.CompareOrdinal(first.Request, second.Request))
            );
        }

        public ClusterSnapshot WithUnread(ImmutableArray<UnreadSource> unread) =>
            before with
            {
                Reads = before.Reads with { Unread = unread },
            };
    }
}
