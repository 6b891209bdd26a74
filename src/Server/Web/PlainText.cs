namespace ClustermgrExporter.Web;

internal static class PlainText
{
    public static Task WriteAsync(HttpContext context, int status, string text) =>
        new StaticResponse("text/plain; charset=utf-8", Encoding.UTF8.GetBytes(text))
        {
            Status = status,
            CacheControl = "no-store",
        }.WriteAsync(context);
}
