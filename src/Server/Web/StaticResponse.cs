using System.IO.Compression;
using System.IO.Hashing;
using Clustermgr.Parsing;
using Microsoft.Net.Http.Headers;

namespace ClustermgrExporter.Web;

/// <summary>Writes a complete response body, with ETag and gzip support.</summary>
internal sealed class StaticResponse(string type, byte[] bytes)
{
    /// <summary>Bodies below this size in bytes are not compressed, because they already fit in one packet.</summary>
    private const int MinCompressedBytes = 1024;

    /// <summary>Smaller responses, such as health checks and votes, are sent even while many others are.</summary>
    private const int MinRejectedBytes = 16 << 10;

    /// <summary>The size of all responses that are being sent. The server holds a copy of each.</summary>
    private static long BytesInFlight;

    private readonly string _hash = Convert.ToHexStringLower(XxHash128.Hash(bytes));

    public int Status { get; init; } = StatusCodes.Status200OK;

    /// <summary>By default clients revalidate on every request, and get a 304 if the body is unchanged.</summary>
    public string CacheControl { get; init; } = "no-cache";

    /// <summary>Responds with 503 while other responses fill an eighth of the heap.</summary>
    public async Task WriteAsync(HttpContext context)
    {
        var others = Interlocked.Add(ref BytesInFlight, bytes.Length) - bytes.Length;
        try
        {
            await (
                bytes.Length >= MinRejectedBytes && others > Heap.LimitBytes / 8
                    ? PlainText.WriteAsync(
                        context,
                        StatusCodes.Status503ServiceUnavailable,
                        "too many requests at once for the exporter's memory limit; try again\n"
                    )
                    : SendAsync(context)
            );
        }
        finally
        {
            Interlocked.Add(ref BytesInFlight, -bytes.Length);
        }
    }

    private async Task SendAsync(HttpContext context)
    {
        var request = context.Request;
        var response = context.Response;
        var gzip = bytes.Length >= MinCompressedBytes && ContentNegotiation.AcceptsGzip(request);
        // A strong ETag must differ between the compressed and the uncompressed body.
        var tag = new EntityTagHeaderValue(gzip ? $"\"{_hash}-gzip\"" : $"\"{_hash}\"");
        response.Headers.ETag = tag.ToString();
        response.Headers.Append("Vary", "Accept-Encoding");
        response.Headers.CacheControl = CacheControl;
        response.Headers.XContentTypeOptions = "nosniff";
        if (Status == StatusCodes.Status200OK && MatchesETag(request, tag))
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }
        response.StatusCode = Status;
        response.ContentType = type;
        if (gzip)
        {
            response.Headers.ContentEncoding = "gzip";
        }
        var body = gzip ? Compress() : bytes;
        response.ContentLength = body.Length;
        if (!HttpMethods.IsHead(request.Method))
        {
            await response.Body.WriteAsync(body, context.RequestAborted);
        }
    }

    private static bool MatchesETag(HttpRequest request, EntityTagHeaderValue tag) =>
        EntityTagHeaderValue.TryParseList(request.Headers.IfNoneMatch, out var known)
        && known.Any(entry => entry.Tag == "*" || entry.Compare(tag, useStrongComparison: false));

    private byte[] Compress()
    {
        var target = new MemoryStream();
        using (var gzip = new GZipStream(target, CompressionLevel.Fastest))
        {
            gzip.Write(bytes);
        }
        return target.ToArray();
    }
}
