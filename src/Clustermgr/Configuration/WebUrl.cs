namespace Clustermgr.Configuration;

/// <summary>Parses user-supplied URLs, such as those of an exporter or an Alertmanager.</summary>
public static class WebUrl
{
    /// <summary>Returns null unless the text is an absolute http or https URL with a host.</summary>
    public static Uri? Parse(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" && url.Host.Length > 0
            ? url
            : null;

    /// <summary>Parses a base URL. Also rejects credentials, a query and a fragment, because the URL is displayed and
    /// has paths appended.</summary>
    public static Uri? ParsePlain(string text) =>
        Parse(text) is { UserInfo: "", Query: "", Fragment: "" } url ? url : null;
}
