using Clustermgr.Formatting;

namespace ClustermgrExporter.Web.Html;

internal sealed class Language(string code, Func<string[]> readLines)
{
    public static readonly Language English = new("en", () => []);

    public static readonly Language Chinese = new("zh", () => EmbeddedFile.Read("zh.txt").Split('\n'));

    private readonly Lazy<Dictionary<string, string>> _table = new(() =>
        readLines()
            .Select(line => line.Split(" = ", 2))
            .Where(row => row.Length == 2)
            .ToDictionary(row => row[0], row => row[1], StringComparer.Ordinal)
    );

    public string Code { get; } = code;

    /// <summary>The translated format strings, by message key.</summary>
    public IReadOnlyDictionary<string, string> Table => _table.Value;

    /// <summary>Chooses the language from ?lang= (which also sets a cookie), then the cookie, then
    /// Accept-Language.</summary>
    public static Language Negotiate(HttpContext context)
    {
        const string Cookie = "clustermgr_lang";
        context.Response.Headers.Vary = "Accept-Language, Cookie";
        if (Find(context.Request.Query["lang"]) is { } requested)
        {
            // Omit Path, so that the cookie applies to the current directory under any proxy prefix.
            context.Response.Headers.SetCookie = $"{Cookie}={requested.Code}; Max-Age=31536000; SameSite=Lax; HttpOnly";
            return requested;
        }
        return Find(context.Request.Cookies[Cookie])
            ?? context
                .Request.GetTypedHeaders()
                .AcceptLanguage.OrderByDescending(language => language.Quality ?? 1)
                .Select(language => Find($"{language.Value}".Split('-')[0].ToLowerInvariant()))
                .FirstOrDefault(language => language is not null)
            ?? English;

        static Language? Find(string? code) =>
            code == Chinese.Code ? Chinese
            : code == English.Code ? English
            : null;
    }

    public Markup RenderSwitch(HttpRequest request)
    {
        var (code, name) = this == Chinese ? (English.Code, "English") : (Chinese.Code, "中文");
        var query = QueryString.Create(request.Query.Where(parameter => parameter.Key != "lang")).Add("lang", code);
        return Tag.Plain("li", Tag.Create("a", [("href", query.Value), ("lang", code), ("hreflang", code)], name));
    }

    public string GetFormat(Message message) => Table.GetValueOrDefault(message.Key, message.English);
}
