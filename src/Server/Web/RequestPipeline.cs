using System.Diagnostics;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Web.Authentication;
using Microsoft.AspNetCore.Builder;
using Prometheus;
using Serilog.AspNetCore;

namespace ClustermgrExporter.Web;

/// <summary>The HTTP middleware: route prefix, access control, request logging and request metrics.</summary>
internal static class RequestPipeline
{
    /// <summary>Adds the middleware and the pages. Scrapes are left out of the request metrics, because the scraper
    /// measures them and they can arrive thousands of times per second.</summary>
    public static void Configure(
        WebApplication app,
        WebEndpoints site,
        ExporterTelemetry telemetry,
        ILogger log,
        AuthenticationGate access,
        string prefix
    )
    {
        app.Use(
            async (HttpContext context, RequestDelegate next) =>
            {
                var outside = AnswerOutsidePrefix(context, prefix);

                var started = Stopwatch.GetTimestamp();
                await access.AnswerAsync(context, outside ?? next);
                // Rejected requests are measured here, because they never reach the HTTP metrics.
                var code = context.Response.StatusCode;
                if (code is StatusCodes.Status401Unauthorized or StatusCodes.Status429TooManyRequests)
                {
                    telemetry
                        .HttpDuration.WithLabels(code.ToString(CultureInfo.InvariantCulture), "login")
                        .Observe(Stopwatch.GetElapsedTime(started).TotalSeconds);
                }
            }
        );
        if (log.IsEnabled(LogEventLevel.Debug))
        {
            app.UseSerilogRequestLogging(options => Describe(options, log));
        }
        app.UseRouting();
        app.UseWhen(
            context => context.Request.Path.Value != site.TelemetryPath,
            measured =>
                measured
                    .UseHttpMetrics(options =>
                    {
                        options.CaptureMetricsUrl = true; // Measure /metrics too, if scrapes use another path.
                        options.RequestCount.Enabled = false; // The duration histogram already has a count.
                        options.RequestDuration.Histogram = telemetry.HttpDuration;
                        options.InProgress.Gauge = telemetry.HttpInProgress;
                    })
                    .Use(
                        static async (context, next) =>
                        {
                            // Only for reads: the pollers that a reload starts would inherit the value.
                            Heap.IsWorkExpendable = context.Request.Method is "GET" or "HEAD";
                            try
                            {
                                await next(context);
                            }
                            catch when (!context.Response.HasStarted)
                            {
                                // Set the status now. Kestrel sets it too late, after the metrics have recorded a 200.
                                context.Response.StatusCode = StatusCodes.Status500InternalServerError;
                                throw;
                            }
                        }
                    )
        );
        site.Map(app);
        site.MapFallback(app);
    }

    /// <summary>Configures the request log. Client-supplied text is truncated and sanitized.</summary>
    private static void Describe(RequestLoggingOptions options, ILogger log)
    {
        options.Logger = log;
        options.MessageTemplate = "{Method:l} {Path:l} answered {Code}";
        options.GetLevel = static (_, _, exception) => exception is null ? LogEventLevel.Debug : LogEventLevel.Error;
        options.IncludeQueryInRequestPath = false;
        options.GetMessageTemplateProperties = static (context, path, milliseconds, code) =>
            [
                new("Method", new ScalarValue(TextSanitizer.Clean(context.Request.Method, 20))),
                new("Path", new ScalarValue(TextSanitizer.Clean(path))),
                new("Code", new ScalarValue(code)),
                new("Seconds", new ScalarValue(milliseconds / 1000)),
            ];
    }

    /// <summary>Strips the route prefix from the request path. Pages use relative URLs and need not know the
    /// prefix.</summary>
    /// <returns>A redirect or 404 handler if the path is outside the prefix, otherwise null.</returns>
    private static RequestDelegate? AnswerOutsidePrefix(HttpContext context, string prefix)
    {
        var request = context.Request;
        if (prefix.Length == 0)
        {
            return null;
        }
        if (request.Path.StartsWithSegments(prefix, StringComparison.Ordinal, out var rest) && rest.HasValue)
        {
            request.PathBase = prefix;
            request.Path = rest;
            return null;
        }
        if (request.Path.Value is "" or "/" || request.Path == prefix)
        {
            return context =>
            {
                context.Response.Redirect($"{prefix}/{context.Request.QueryString}");
                return Task.CompletedTask;
            };
        }
        return context =>
            PlainText.WriteAsync(
                context,
                StatusCodes.Status404NotFound,
                $"all pages are below {prefix}/ (--web.route-prefix)\n"
            );
    }
}
