using Clustermgr.Formatting;

namespace Clustermgr.Client;

/// <param name="BaseUrl">scheme://host:port, plus a path prefix if the server is behind a reverse proxy.</param>
/// <param name="Secret">The secret in the server's auth section; null if the server requires no token.</param>
/// <param name="Timeout">The deadline for a whole request: connect, headers and body.</param>
public sealed record ClientOptions(Uri BaseUrl, string? Secret, TimeSpan Timeout, int MaxBodyBytes)
{
    /// <summary>True if the server is a scheduler, whose secret is configured separately.</summary>
    public bool IsScheduler { get; init; }

    /// <summary>Returns the URL of an endpoint, given a path that starts with a slash.</summary>
    public Uri At(string path) => new(BaseUrl.GetLeftPart(UriPartial.Path).TrimEnd('/') + path);

    /// <summary>Makes an error text that may quote the server safe to display: one line, no secret or token. The final
    /// period is removed because callers add their own.</summary>
    public string Sanitize(string detail) =>
        TextSanitizer
            .Clean(Secret is null ? detail : AuthToken.Redact(TextSanitizer.Redact(detail, Secret)))
            .TrimEnd('.');

    /// <summary>Omits the secret and the URL's credentials, so that the text is safe to log.</summary>
    public override string ToString() =>
        $"{BaseUrl.Scheme}://{BaseUrl.Authority}{BaseUrl.AbsolutePath.TrimEnd('/')} {(Secret is null ? "without" : "with")} secret, "
        + $"timeout {Timeout.TotalSeconds} s, at most {MaxBodyBytes} bytes";
}
