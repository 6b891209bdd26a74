using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Access;

/// <summary>The counters in an access service's /metrics.</summary>
/// <param name="Reads">By status, which is sent before any data is read: the successes include those cut short.</param>
/// <param name="StartedAt">The start time of the process, which identifies it.</param>
public sealed record AccessCounters(RequestCount Writes, RequestCount Reads, long CutShort, double StartedAt)
{
    private const int MaxBytes = 16 << 20;

    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public static async Task<AccessCounters> ParseAsync(Stream body, CancellationToken ct)
    {
        var (writes, reads, cutShort, startedAt) = (default(RequestCount), default(RequestCount), 0L, 0.0);
        await ReadAsync(body, MaxBytes, Parse, ct);
        return new(writes, reads, cutShort, startedAt);

        void Parse(ReadOnlySpan<byte> line)
        {
            // A large write allocates first, and sends no data if that fails.
            writes = writes
                .Add(FindResponses(line, "access.put"u8))
                .Add(FindResponses(line, "access.putat"u8))
                .Add(FindResponses(line, "access.alloc"u8) is { Status: >= 500 } refused ? refused : default);
            reads = reads.Add(FindResponses(line, "access.get"u8));
            if (
                line.StartsWith("blobstore_access_download{"u8)
                && FindLabel(line, "way=\""u8).SequenceEqual("StatusOKError"u8)
            )
            {
                cutShort += (long)(FindValue(line) ?? 0);
            }
            if (line.StartsWith("process_start_time_seconds "u8))
            {
                startedAt = FindValue(line) ?? 0;
            }
        }
    }
}
