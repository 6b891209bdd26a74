using System.Threading.RateLimiting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Web.Authentication;

/// <summary>Applies the web configuration to requests: basic authentication, rate limit and extra headers. The
/// configuration can be replaced at runtime, but TLS cannot be turned on or off.</summary>
[SuppressMessage("Design", "CA1001", Justification = "It lives as long as the process.")]
internal sealed class AuthenticationGate
{
    private readonly bool _healthWithoutAuth;

    /// <summary>Created only once users are configured, because it loads OpenSSL, which takes 4 MiB.</summary>
    private PasswordCheck? _passwords;
    private TokenBucketRateLimiter? _limiter;

    /// <param name="healthWithoutAuth">Exempts /-/healthy and /-/ready from authentication, for load balancers.</param>
    public AuthenticationGate(WebConfig config, bool healthWithoutAuth)
    {
        _healthWithoutAuth = healthWithoutAuth;
        Apply(config);
    }

    public WebConfig Config { get; private set; } = WebConfig.None;

    /// <summary>Returns why the configuration cannot be applied without a restart, or "" if it can.</summary>
    public string Validate(WebConfig config) =>
        (Config.Tls, config.Tls) switch
        {
            (null, not null) => "TLS cannot be enabled at runtime; restart the exporter",
            (not null, null) => "TLS cannot be disabled at runtime; restart the exporter",
            _ when FindRemovedRestriction(config) is { } restriction =>
                $"{restriction} cannot be disabled at runtime; restart the exporter",
            _ => "",
        };

    /// <summary>Returns the access restriction that the new configuration would remove, or null. A partly written or
    /// truncated file must not open the server to everyone.</summary>
    private string? FindRemovedRestriction(WebConfig config) =>
        config.Users.IsEmpty && !Config.Users.IsEmpty ? "passwords"
        : (Config.Tls, config.Tls) is not ({ } before, { } after) ? null
        : after.Clients == ClientCertificates.NoClientCert && before.Clients != ClientCertificates.NoClientCert
            ? "the check of client certificates"
        : after.ClientAuthorities.Count == 0 && before.ClientAuthorities.Count > 0 ? "client_ca_file"
        : after.AllowedNames.IsEmpty && !before.AllowedNames.IsEmpty ? "client_allowed_sans"
        : null;

    /// <summary>Applies a configuration to subsequent requests and TLS handshakes.</summary>
    public void Apply(WebConfig config)
    {
        // Keep the token bucket if the rate limit is unchanged.
        if (config.RateLimit != Config.RateLimit)
        {
            var before = _limiter;
            _limiter = CreateLimiter(config.RateLimit);
            before?.Dispose();
        }
        _passwords ??= config.Users.IsEmpty ? null : new PasswordCheck();
        Config = config;
    }

    public async Task AnswerAsync(HttpContext context, RequestDelegate page)
    {
        var config = Config;
        var open = _healthWithoutAuth && context.Request.Path.Value is WebPaths.Healthy or WebPaths.Ready;
        // Open health checks bypass the rate limit, so that a request flood cannot get the process restarted.
        if (!open && !TryAcquire())
        {
            await TooManyAsync(
                context,
                "too many requests; rate_limit of the web configuration allows no more, retry in a second\n"
            );
            return;
        }
        if (!config.Headers.IsEmpty)
        {
            // Set the configured headers last, so that they override the headers of the page.
            context.Response.OnStarting(
                static state =>
                {
                    var (response, headers) = ((HttpResponse, WebConfig))state;
                    // Browsers ignore X-Frame-Options if the CSP has frame-ancestors, so relax the CSP too.
                    if (
                        headers.Headers.Any(header =>
                            header.Key == "X-Frame-Options"
                            && header.Value.Equals("sameorigin", StringComparison.OrdinalIgnoreCase)
                        ) && response.Headers.ContentSecurityPolicy is [{ } policy]
                    )
                    {
                        response.Headers.ContentSecurityPolicy = policy.Replace(
                            "frame-ancestors 'none'",
                            "frame-ancestors 'self'",
                            StringComparison.Ordinal
                        );
                    }
                    foreach (var (name, value) in headers.Headers)
                    {
                        response.Headers[name] = value;
                    }
                    return Task.CompletedTask;
                },
                (context.Response, config)
            );
        }
        switch (config.Users.IsEmpty || open ? LoginResult.Accepted : await LoginAsync(context, config))
        {
            case LoginResult.Accepted:
                await page(context);
                break;
            case LoginResult.Busy:
                await TooManyAsync(context, "too many password checks are queued; retry in a second\n");
                break;
            default:
                context.Response.Headers.WWWAuthenticate = "Basic realm=\"clustermgr-exporter\", charset=\"UTF-8\"";
                await PlainText.WriteAsync(context, StatusCodes.Status401Unauthorized, "authentication required\n");
                break;
        }
    }

    private static Task TooManyAsync(HttpContext context, string message)
    {
        context.Response.Headers.RetryAfter = "1";
        return PlainText.WriteAsync(context, StatusCodes.Status429TooManyRequests, message);
    }

    private async ValueTask<LoginResult> LoginAsync(HttpContext context, WebConfig config) =>
        Credentials(context.Request.Headers.Authorization) is var (user, password)
            ? await _passwords!.CheckAsync(config.Users, user, password, context.RequestAborted)
            : LoginResult.Refused;

    /// <summary>Parses a Basic Authorization header. Returns null if it is missing or malformed.</summary>
    private static (string User, string Password)? Credentials(string? authorization)
    {
        const string Scheme = "Basic ";
        if (authorization?.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) != true)
        {
            return null;
        }
        var bytes = new byte[authorization.Length];
        if (!Convert.TryFromBase64String(authorization[Scheme.Length..].Trim(), bytes, out var length))
        {
            return null;
        }
        var text = Encoding.UTF8.GetString(bytes, 0, length);
        return text.IndexOf(':', StringComparison.Ordinal) is var colon and >= 0
            ? (text[..colon], text[(colon + 1)..])
            : null;
    }

    private bool TryAcquire()
    {
        try
        {
            using var lease = _limiter?.AttemptAcquire();
            return lease is not { IsAcquired: false };
        }
        catch (ObjectDisposedException)
        {
            return true; // A concurrent reload has just replaced the limiter.
        }
    }

    private static TokenBucketRateLimiter? CreateLimiter(RateLimit? limit) =>
        limit is null
            ? null
            : new TokenBucketRateLimiter(
                new TokenBucketRateLimiterOptions
                {
                    TokenLimit = limit.Burst,
                    TokensPerPeriod = 1,
                    ReplenishmentPeriod = limit.Interval,
                }
            );
}
