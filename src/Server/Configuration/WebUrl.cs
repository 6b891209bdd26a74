namespace ClustermgrExporter.Configuration;

internal static class WebUrl
{
    public static Uri? Parse(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" && url.Host.Length > 0
            ? url
            : null;

    /// <summary>Parses a base URL. Also rejects credentials, a query and a fragment, because the URL is displayed and
    /// has paths appended.</summary>
    public static Uri? ParsePlain(string text) =>
        Parse(text) is { UserInfo: "", Query: "", Fragment: "" } url ? url : null;
}
