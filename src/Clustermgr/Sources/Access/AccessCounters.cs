using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Access;

/// <summary>The counters in an access service's /metrics.</summary>
/// <param name="Reads">By status, which is sent before any data is read: the successes include those cut short.</param>
/// <param name="StartedAt">The start time of the process, which identifies it.</param>
public sealed record AccessCounters(RequestCount Writes, RequestCount Reads, long CutShort, double StartedAt)
{
    private const int MaxBytes = 16 << 20;

    /// <summary>Up to v3.5.0, the status of the limiter. After December 2026, that of a write which finds no
    /// cluster.</summary>
    private const int LimitedOrNoCluster = 552;

    /// <summary>Up to v3.5.0, the status of an oversized object.</summary>
    private const int Oversized = 553;

    /// <summary>The status of a deletion that failed for some of its locations.</summary>
    private const int PartlyDeleted = 226;

    /// <summary>The counters of a process that has just started.</summary>
    internal static readonly AccessCounters Zero = new(default, default, 0, 0) { Durations = Durations.None };

    /// <summary>The failures are this cluster's deletions that did not reach Kafka. The successes may be another
    /// cluster's.</summary>
    public RequestCount Deletions { get; init; }

    /// <summary>The writes that were answered with 552. They are not among <see cref="Writes"/>.</summary>
    public long AmbiguousWrites { get; init; }

    /// <summary>The deletions that clients saw fail, for any reason.</summary>
    public long RejectedDeletions { get; init; }

    /// <summary>The deletions that clients have asked for, of any cluster.</summary>
    public RequestCount ClientDeletions { get; init; }

    /// <summary>Null if the histograms cannot be used.</summary>
    public Durations? Durations { get; init; }

    /// <summary>How often each proxy was punished for a failed request, by URL.</summary>
    public ImmutableDictionary<string, long> Punishments { get; init; } = [];

    /// <summary>The messages that ask for the repair of a shard which a write or a read has missed.</summary>
    public RequestCount RepairMessages { get; init; }

    /// <summary>The bytes of all writes; 0 unless metric_config.enable_req_length_cnt is set.</summary>
    public long WrittenBytes { get; init; }

    /// <summary>How often each blobnode has timed out while a write needed it, by URL.</summary>
    public ImmutableDictionary<string, long> Timeouts { get; init; } = [];

    /// <summary>Whether any successful request was counted. An access service counts the exporter's own reads, so from
    /// the second read on this is false only if its counters cannot be used.</summary>
    public bool HasSuccesses { get; init; }

    /// <summary>Whether requests are counted without their name, as metric_config.disable_api does.</summary>
    public bool HidesApi { get; init; }

    /// <param name="cluster">The id of the cluster whose messages count; null while it is unknown.</param>
    /// <exception cref="InvalidDataException">The response is too large.</exception>
    public static async Task<AccessCounters> ParseAsync(Stream body, ulong? cluster, CancellationToken ct)
    {
        var (writes, reads, cutShort, startedAt) = (default(RequestCount), default(RequestCount), 0L, 0.0);
        var (hasSuccesses, hidesApi, ambiguous) = (false, false, 0L);
        var (deletions, repairs) = (default(RequestCount), default(RequestCount));
        var (bytes, timeouts) = (0L, ImmutableDictionary<string, long>.Empty);
        var (rejected, punishments) = (0L, ImmutableDictionary<string, long>.Empty);
        var (ofClients, durations) = (default(RequestCount), new DurationParser(cluster));
        await ReadAsync(body, MaxBytes, Parse, ct);
        return new(writes, reads, cutShort, startedAt)
        {
            HasSuccesses = hasSuccesses,
            HidesApi = hidesApi,
            AmbiguousWrites = ambiguous,
            Deletions = deletions,
            RepairMessages = repairs,
            WrittenBytes = bytes,
            Timeouts = timeouts,
            RejectedDeletions = rejected,
            Punishments = punishments,
            ClientDeletions = ofClients,
            Durations = durations.Complete(),
        };

        void Parse(ReadOnlySpan<byte> line)
        {
            durations.Parse(line);
            if (FindResponses(line, out var api) is { Status: > 0 and not Oversized } responses)
            {
                hidesApi |= api.IsEmpty;
                hasSuccesses |= responses.Status is >= 200 and < 300 && api.IndexOf("access."u8) >= 0;

                // A large write allocates first, and sends no data if that fails.
                var isWrite =
                    api.EndsWith("access.put"u8)
                    || api.EndsWith("access.putat"u8)
                    || (api.EndsWith("access.alloc"u8) && responses.Status >= 500);
                if (responses.Status == LimitedOrNoCluster)
                {
                    ambiguous += isWrite ? responses.Count : 0;
                    return;
                }
                writes = isWrite ? writes.Add(responses) : writes;
                reads = api.EndsWith("access.get"u8) ? reads.Add(responses) : reads;
                if (api.EndsWith("access.delete"u8))
                {
                    deletions = responses.Status == 200 ? deletions.Add(responses) : deletions;
                    rejected += responses.Status == PartlyDeleted ? responses.Count : 0;
                    ofClients = ofClients.Add(responses.Status == PartlyDeleted ? (500, responses.Count) : responses);
                }
            }

            if (
                line.StartsWith("blobstore_access_unhealth{"u8)
                && (cluster is null || (ulong.TryParse(FindLabel(line, "cluster=\""u8), out var id) && id == cluster))
            )
            {
                ParseTrouble(line, (long)(FindValue(line) ?? 0));
            }

            if (line.StartsWith("service_request_length{"u8) && line.IndexOf("access.put"u8) >= 0)
            {
                bytes += (long)(FindValue(line) ?? 0);
            }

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

        void ParseTrouble(ReadOnlySpan<byte> line, long count)
        {
            var action = FindLabel(line, "action=\""u8);
            var reason = FindLabel(line, "reason=\""u8);
            var isOfProxy = FindLabel(line, "module=\""u8).SequenceEqual("PROXY"u8);
            if (action.SequenceEqual("delete.msg"u8) && isOfProxy)
            {
                deletions = deletions.Add(new RequestCount(0, count));
            }
            // Every message is counted without a reason, and a lost one a second time. Only a proxy uses Kafka.
            var hasFailed = reason.SequenceEqual("failed"u8);
            if (action.SequenceEqual("repair.msg"u8) && (isOfProxy || !hasFailed))
            {
                repairs = repairs.Add(hasFailed ? new RequestCount(-count, count) : new RequestCount(count, 0));
            }
            if (action.SequenceEqual("punish"u8) && (isOfProxy || reason.SequenceEqual("Timeout"u8)))
            {
                ref var byHost = ref isOfProxy ? ref punishments : ref timeouts;
                var host = Encoding.UTF8.GetString(FindLabel(line, "host=\""u8));
                byHost =
                    byHost.Count < Thresholds.MaxHosts
                        ? byHost.SetItem(host, byHost.GetValueOrDefault(host) + count)
                        : byHost;
            }
        }
    }
}
