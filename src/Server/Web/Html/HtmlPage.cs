namespace ClustermgrExporter.Web.Html;

/// <summary>The common layout of all HTML pages. URLs are relative, because a proxy may add a path prefix.</summary>
internal sealed class HtmlPage(string telemetryPath)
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
    public PageRefresh? Refresh { get; init; }

    /// <summary>The status that the favicon shows; null for the neutral icon.</summary>
    public StatusLevel? Level { get; init; }

    public Markup? Links { get; init; }

    public string Script { get; init; } = "status.js";

    public int Status { get; init; } = StatusCodes.Status200OK;

    public Task WriteAsync(HttpContext context)
    {
        context.Response.Headers.ContentSecurityPolicy = Policy;
        context.Response.Headers["Referrer-Policy"] = "no-referrer";
        var language = Language ?? Language.Negotiate(context);
        var html = Render(language.Code, Language is null ? language.RenderSwitch(context.Request) : null)
            .Render(language);

        return new StaticResponse("text/html; charset=utf-8", Encoding.UTF8.GetBytes(html))
        {
            Status = Status,
        }.WriteAsync(context);
    }

    private string Icon => Level is { } level ? $"icon-{VerdictText.GetCssClass(level)}.svg" : "icon.svg";

    private Markup Render(string language, Markup? other) =>
        Markup.From(
            $"""
            <!doctype html>
            <html lang="{language}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>{Title} · clustermgr-exporter</title>
            <link rel="icon" href="assets/{Icon}" type="image/svg+xml">
            <link rel="stylesheet" href="assets/status.css">
            <script type="module" src="assets/{Script}"></script>
            {(Refresh is null ? null : PageRefresh.WithoutScript)}</head>
            <body>
            <header>
            <a class="skip" href="#status">{PageMessages.SkipToTheContent}</a>
            <p><a href="./">clustermgr-exporter</a> {BuildVersion.Current.Version}</p>
            <nav aria-label="Pages"><ul>
            <li><a href="./">{PageMessages.Clusters}</a></li>
            <li><a href="runbooks">{PageMessages.Runbooks}</a></li>
            <li><a href="alerting.md">{PageMessages.Alerting}</a></li>
            <li><a href="metrics.md">{PageMessages.Reference}</a></li>
            <li><a href=".{telemetryPath}">{PageMessages.Metrics}</a></li>
            <li><a href="api/v1/openapi.yaml">API</a></li>
            {Links}{other}</ul></nav>
            {(Refresh is null ? null : PageRefresh.Freshness)}
            </header>
            {(Refresh is null ? null : PageRefresh.Banner)}
            <main id="status"{Markup.Class(Class)}{Refresh?.Attributes}>
            {Main}
            </main>
            <p class="spoken" role="status"></p>
            </body>
            </html>

            """
        );
}

/// <summary>The auto-refresh settings of a page. Without JavaScript, a meta tag reloads the page instead.</summary>
/// <param name="At">The time of the data on the page; null if the page shows no polled data.</param>
internal sealed record PageRefresh(DateTimeOffset? At, TimeSpan Interval)
{
    public static readonly Markup WithoutScript = Markup.FromHtml(
        "<noscript><meta http-equiv=\"refresh\" content=\"10\"></noscript>\n"
    );

    public static readonly Markup Freshness = Markup.FromHtml("""<p class="freshness"></p>""");

    /// <summary>A hidden banner that connection.js shows when the page can no longer be refreshed.</summary>
    public static readonly Markup Banner = Markup.FromHtml(
        """<aside class="lost" aria-label="Connection" hidden></aside>"""
    );

    public Markup Attributes =>
        Markup.From(
            $"""
             data-at="{(At is { } at ? JsonText.FormatTime(at) : "")}" data-every="{Interval.TotalSeconds}"
            """
        );
}
