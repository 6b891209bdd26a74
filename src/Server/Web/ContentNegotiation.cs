using ClustermgrExporter.Metrics;
using Microsoft.Net.Http.Headers;

namespace ClustermgrExporter.Web;

internal static class ContentNegotiation
{
    /// <summary>Chooses the format with the highest quality value in the Accept header; the first wins a tie. Falls
    /// back to text format 0.0.4, which every scraper can read.</summary>
    public static MetricsFormat ChooseFormat(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .Accept.Where(range => range.Quality != 0)
            .OrderByDescending(range => range.Quality ?? 1)
            .Select(FindFormat)
            .FirstOrDefault(format => format is not null)
        ?? MetricsFormat.Text004;

    public static bool AcceptsGzip(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .AcceptEncoding.Any(coding =>
                coding.Value.Equals("gzip", StringComparison.OrdinalIgnoreCase) && coding.Quality != 0
            );

    private static MetricsFormat? FindFormat(MediaTypeHeaderValue range)
    {
        var version = range
            .Parameters.FirstOrDefault(parameter =>
                parameter.Name.Equals("version", StringComparison.OrdinalIgnoreCase)
            )
            ?.GetUnescapedValue()
            .Value;
        return (range.MediaType.Value?.ToLowerInvariant(), version) switch
        {
            ("application/openmetrics-text", null or "1.0.0" or "0.0.1") => MetricsFormat.OpenMetrics1,
            ("text/plain", null or "0.0.4") => MetricsFormat.Text004,
            _ => null,
        };
    }
}
