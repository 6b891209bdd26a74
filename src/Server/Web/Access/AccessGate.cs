using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web.Access;

/// <summary>
/// Checks logins, limits requests and adds headers, according to the current web configuration. The configuration can
/// be replaced at runtime, except that TLS cannot be switched on or off.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "It lives as long as the process.")]
internal sealed class AccessGate
{
    private readonly bool _healthWithoutAuth;

    /// <summary>Null as long as there were no users: without it OpenSSL, which takes 4 MiB, is not loaded.</summary>
    private PasswordCheck? _passwords;
    private TokenBucketRateLimiter? _limiter;

    /// <param name="healthWithoutAuth">/-/healthy and /-/ready are answered without a password: load balancers cannot
    /// log in.</param>
    public AccessGate(WebConfig config, bool healthWithoutAuth)
    {
        _healthWithoutAuth = healthWithoutAuth;
        Apply(config);
    }

    public WebConfig Config { get; private set; } = WebConfig.None;

    /// <summary>Returns "" or why the configuration cannot be applied at runtime.</summary>
    public string Validate(WebConfig config) =>
        (Config.Tls, config.Tls) switch
        {
            (null, not null) => "TLS cannot be switched on while this runs; restart it",
            (not null, null) => "TLS cannot be switched off while this runs; restart it",
            _ when FindLifted(config) is { } lifted => $"{lifted} cannot be switched off while this runs; restart it",
            _ => "",
        };

    /// <summary>Returns what no longer restricts who is let in; null for nothing. A file that is half written, or empty
    /// on a full disk, must not let everybody in.</summary>
    private string? FindLifted(WebConfig config) =>
        config.Users.IsEmpty && !Config.Users.IsEmpty ? "passwords"
        : (Config.Tls, config.Tls) is not ({ } before, { } after) ? null
        : after.Clients == ClientCertificates.NoClientCert && before.Clients != ClientCertificates.NoClientCert
            ? "the check of client certificates"
        : after.ClientAuthorities.Count == 0 && before.ClientAuthorities.Count > 0 ? "client_ca_file"
        : after.AllowedNames.IsEmpty && !before.AllowedNames.IsEmpty ? "client_allowed_sans"
        : null;

    /// <summary>Applies a configuration from the next request and the next handshake on.</summary>
    public void Apply(WebConfig config)
    {
        // An unchanged limit keeps its bucket.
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
        var open = _healthWithoutAuth && context.Request.Path.Value is PagePaths.Healthy or PagePaths.Ready;
        // A flood of requests must not get the process restarted by a failing health check.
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
            // Set after the page's own headers, which they replace.
            context.Response.OnStarting(
                static state =>
                {
                    var (response, headers) = ((HttpResponse, WebConfig))state;
                    // Browsers ignore this header where the policy names the frames.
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
                await TooManyAsync(context, "too many logins wait to be checked; retry in a second\n");
                break;
            default:
                context.Response.Headers.WWWAuthenticate = "Basic realm=\"clustermgr-exporter\", charset=\"UTF-8\"";
                await PlainText.WriteAsync(context, StatusCodes.Status401Unauthorized, "authentication required\n");
                break;
        }
    }

    private static Task TooManyAsync(HttpContext context, string sentence)
    {
        context.Response.Headers.RetryAfter = "1";
        return PlainText.WriteAsync(context, StatusCodes.Status429TooManyRequests, sentence);
    }

    private async ValueTask<LoginResult> LoginAsync(HttpContext context, WebConfig config) =>
        Credentials(context.Request.Headers.Authorization) is var (user, password)
            ? await _passwords!.CheckAsync(config.Users, user, password, context.RequestAborted)
            : LoginResult.Refused;

    /// <summary>Null if there are none, or they cannot be read.</summary>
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
            return true; // replaced at this moment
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
