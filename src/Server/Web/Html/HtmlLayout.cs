using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web.Html;

/// <summary>The common layout of all HTML pages. URLs are relative, because a proxy may add a path prefix.</summary>
internal sealed class HtmlLayout(string telemetryPath)
{
    /// <summary>The Content-Security-Policy, which forbids external and inline resources.</summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; "
        + "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /// <summary>The page title. It should begin with the status, because browser tabs truncate titles.</summary>
    public required Message Title { get; init; }

    public required Markup Main { get; init; }

    /// <summary>The fixed language of the page; null to negotiate it from the request.</summary>
    public Language? Language { get; init; }

    public string Class { get; init; } = "";

    /// <summary>The auto-refresh settings; null for a static page.</summary>
    public AutoRefresh? Refresh { get; init; }

    /// <summary>The status that the favicon shows; null for the neutral icon.</summary>
    public StatusLevel? Level { get; init; }

    /// <summary>The cluster that the links of the header keep; null for none.</summary>
    public string? Cluster { get; init; }

    public Markup? Links { get; init; }

    public string Script { get; init; } = "status.js";

    public int Status { get; init; } = StatusCodes.Status200OK;

    public Task WriteAsync(HttpContext context) => Render(context).WriteAsync(context);

    public StaticResponse Render(HttpContext context)
    {
        context.Response.Headers.ContentSecurityPolicy = Policy;
        context.Response.Headers["Referrer-Policy"] = "no-referrer";
        var language = Language ?? LanguageChoice.Negotiate(context);
        Markup layout = new LayoutTemplate
        {
            Document = this,
            LanguageCode = language.Code,
            LanguageSwitch = Language is null ? LanguageChoice.RenderSwitch(language, context.Request) : null,
            TelemetryPath = telemetryPath,
        };
        return new("text/html; charset=utf-8", Encoding.UTF8.GetBytes(layout.Render(language))) { Status = Status };
    }
}

/// <summary>The auto-refresh settings of a page. Without JavaScript, a meta tag reloads the page instead.</summary>
/// <param name="At">The time of the data on the page; null if the page shows no polled data.</param>
internal sealed record AutoRefresh(DateTimeOffset? At, TimeSpan Interval)
{
    public Markup Attributes =>
        Tag.Attributes(
            ("data-at", At is { } at ? JsonText.FormatTime(at) : ""),
            ("data-every", Interval.TotalSeconds.ToString(CultureInfo.InvariantCulture))
        );
}
