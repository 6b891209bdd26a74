using System.Buffers;

namespace Clustermgr.Parsing;

/// <summary>Streams the /metrics of a CubeFS process, line by line.</summary>
internal static class MetricLines
{
    private const int MaxLineBytes = 32 << 10;

    /// <exception cref="InvalidDataException">The response has no metrics, or it or one of its lines is too
    /// large.</exception>
    public static async Task ReadAsync(
        Stream body,
        int maxBytes,
        Action<ReadOnlySpan<byte>> parse,
        CancellationToken ct
    )
    {
        using var lease = MemoryPool<byte>.Shared.Rent(MaxLineBytes);
        var (buffer, unparsed, total, hasSample) = (lease.Memory, 0, 0, false);
        Action<ReadOnlySpan<byte>> onLine = line =>
        {
            hasSample = hasSample || (line.Contains((byte)' ') && FindValue(line) is not null);
            parse(line);
        };
        while (await body.ReadAsync(buffer[unparsed..], ct) is > 0 and var read)
        {
            unparsed = Split(buffer.Span[..(unparsed + read)], onLine);
            if ((total += read) > maxBytes || unparsed == buffer.Length)
            {
                throw new InvalidDataException("the response is too large");
            }
        }
        if (!hasSample)
        {
            throw new InvalidDataException("the response has no metrics");
        }
    }

    /// <summary>Null unless the value is a plausible count or time.</summary>
    public static double? FindValue(ReadOnlySpan<byte> line) =>
        double.TryParse(line[(line.LastIndexOf((byte)' ') + 1)..], CultureInfo.InvariantCulture, out var value)
        && value is >= 0 and < 1e15
            ? value
            : null;

    public static ReadOnlySpan<byte> FindLabel(ReadOnlySpan<byte> line, ReadOnlySpan<byte> opening)
    {
        var value = line.IndexOf(opening) is >= 0 and var start ? line[(start + opening.Length)..] : [];
        return value[..Math.Max(0, value.IndexOf((byte)'"'))];
    }

    /// <summary>Reads a line that counts a service's responses. The status is 0 for any other line.</summary>
    /// <param name="api">The name of the request, such as access.put.</param>
    public static (int Status, long Count) FindResponses(ReadOnlySpan<byte> line, out ReadOnlySpan<byte> api)
    {
        var isResponse = line.StartsWith("service_response_code{"u8);
        api = isResponse ? FindLabel(line, "api=\""u8) : [];
        return isResponse && int.TryParse(FindLabel(line, "code=\""u8), out var status)
            ? (status, (long)(FindValue(line) ?? 0))
            : default;
    }

    /// <returns>The length of the incomplete last line, which is moved to the start of the buffer.</returns>
    private static int Split(Span<byte> buffer, Action<ReadOnlySpan<byte>> parse)
    {
        var rest = buffer;
        for (int end; (end = rest.IndexOf((byte)'\n')) >= 0; rest = rest[(end + 1)..])
        {
            parse(rest[..end]);
        }
        rest.CopyTo(buffer);
        return rest.Length;
    }
}
