using System.Text.Json.Serialization.Metadata;

namespace ClustermgrExporter.Web.Api;

internal static class ApiDocument
{
    /// <summary>Writes an uncacheable JSON response. Clients can still send its ETag explicitly to get a 304.</summary>
    public static Task WriteAsync<T>(
        HttpContext context,
        T document,
        JsonTypeInfo<T> type,
        int status = StatusCodes.Status200OK
    ) =>
        new StaticResponse("application/json; charset=utf-8", JsonSerializer.SerializeToUtf8Bytes(document, type))
        {
            Status = status,
            CacheControl = "no-store",
        }.WriteAsync(context);

    public static Task WriteErrorAsync(HttpContext context, int status, string sentence) =>
        WriteAsync(context, new ErrorDocument(sentence), ApiJsonContext.Default.ErrorDocument, status);
}
