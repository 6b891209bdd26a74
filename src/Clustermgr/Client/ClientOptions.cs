namespace Clustermgr.Client;

/// <summary>How requests to one member are made.</summary>
/// <param name="BaseUrl">scheme://host:port, with a path when a proxy serves the member below one.</param>
/// <param name="Secret">Secret of the server's auth section; null when it requires no token.</param>
/// <param name="Timeout">Deadline of one request: connect, headers and body together.</param>
/// <param name="MaxBodyBytes">Maximum size of a response body.</param>
public sealed record ClientOptions(Uri BaseUrl, string? Secret, TimeSpan Timeout, int MaxBodyBytes)
{
    /// <summary>True for a scheduler, which has a secret of its own.</summary>
    public bool IsScheduler { get; init; }

    /// <summary>Returns the URL of an endpoint.</summary>
    /// <param name="path">Starts with a slash.</param>
    public Uri At(string path) => new(BaseUrl.GetLeftPart(UriPartial.Path).TrimEnd('/') + path);

    /// <summary>Prepares a detail that may quote the server: without the secret and tokens, on one line, and without a
    /// full stop, since whoever shows it adds one.</summary>
    public string Sanitize(string detail) =>
        TextSanitizer
            .Clean(Secret is null ? detail : AuthToken.Redact(TextSanitizer.Redact(detail, Secret)))
            .TrimEnd('.');

    /// <summary>For logs: without the secret and without user information in the URL.</summary>
    public override string ToString() =>
        $"{BaseUrl.Scheme}://{BaseUrl.Authority}{BaseUrl.AbsolutePath.TrimEnd('/')} {(Secret is null ? "without" : "with")} secret, "
        + $"timeout {Timeout.TotalSeconds} s, at most {MaxBodyBytes} bytes";
}
