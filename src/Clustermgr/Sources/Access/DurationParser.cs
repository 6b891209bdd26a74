using static Clustermgr.Parsing.MetricLines;

namespace Clustermgr.Sources.Access;

/// <summary>Collects the histograms of durations from the lines of an access service's /metrics.</summary>
/// <param name="cluster">The id of the cluster whose requests count; null while it is unknown.</param>
internal sealed class DurationParser(ulong? cluster)
{
    private (Buckets Writes, Buckets Reads)? _onBlobnodes,
        _ofResponses;

    private static ReadOnlySpan<byte> OnBlobnodes => "blobstore_access_read_write_duration_ms_"u8;

    private static ReadOnlySpan<byte> OfResponses => "service_response_duration_ms_"u8;

    public void Parse(ReadOnlySpan<byte> line)
    {
        if (line.StartsWith(OnBlobnodes))
        {
            var (writes, reads) = _onBlobnodes ??= (new(), new());
            var api = FindLabel(line, "api=\""u8);
            var buckets =
                api.SequenceEqual("upload_write"u8) ? writes
                : api.SequenceEqual("download_read"u8) ? reads
                : null;
            if (ulong.TryParse(FindLabel(line, "cluster=\""u8), out var id) && id == cluster)
            {
                buckets?.Add(line[OnBlobnodes.Length..]);
            }
        }
        else if (line.StartsWith(OfResponses) && !FindLabel(line, "code=\""u8).StartsWith("4"u8))
        {
            var (writes, reads) = _ofResponses ??= (new(), new());
            var api = FindLabel(line, "api=\""u8);
            var buckets =
                api.EndsWith("access.put"u8) || api.EndsWith("access.putat"u8) ? writes
                : api.EndsWith("access.get"u8) ? reads
                : null;
            buckets?.Add(line[OfResponses.Length..]);
        }
    }

    /// <summary>Returns null if the buckets are malformed, or if the cluster is not known.</summary>
    public Durations? Complete() =>
        (_onBlobnodes ?? _ofResponses) is not var (writes, reads) ? Durations.None
        : cluster is not null && writes.Complete() is { } ofWrites && reads.Complete() is { } ofReads
            ? new(ofWrites, ofReads) { AreOnBlobnodes = _onBlobnodes is not null }
        : null;

    /// <summary>Sums the series of one operation.</summary>
    private sealed class Buckets
    {
        private readonly long[] _counts = new long[Histogram.BoundsMs.Length + 1];
        private readonly int[] _lines = new int[Histogram.BoundsMs.Length + 1];
        private double _milliseconds;
        private bool _isMalformed;

        /// <param name="line">A line without the name of its family.</param>
        public void Add(ReadOnlySpan<byte> line)
        {
            var value = FindValue(line);
            _isMalformed |= value is null;
            _milliseconds += line.StartsWith("sum{"u8) ? value ?? 0 : 0;
            if (!line.StartsWith("bucket{"u8))
            {
                return;
            }
            var bound = FindLabel(line, ",le=\""u8);
            var index =
                bound.SequenceEqual("+Inf"u8) ? Histogram.BoundsMs.Length
                : int.TryParse(bound, out var milliseconds) ? Histogram.BoundsMs.IndexOf(milliseconds)
                : -1;
            _isMalformed |= index < 0;
            if (!_isMalformed)
            {
                _counts[index] += (long)value!;
                _lines[index]++;
            }
        }

        public Histogram? Complete() =>
            !_isMalformed
            && !_lines.AsSpan().ContainsAnyExcept(_lines[0])
            && new Histogram([.. _counts], _milliseconds / 1000) is { IsPlausible: true } histogram
                ? histogram
                : null;
    }
}
