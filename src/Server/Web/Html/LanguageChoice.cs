using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web.Html;

internal static class LanguageChoice
{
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
            ?? Language.English;

        static Language? Find(string? code) =>
            code == Language.Chinese.Code ? Language.Chinese
            : code == Language.English.Code ? Language.English
            : null;
    }

    public static Markup RenderSwitch(Language current, HttpRequest request)
    {
        var (code, name) =
            current == Language.Chinese ? (Language.English.Code, "English") : (Language.Chinese.Code, "中文");
        var query = QueryString.Create(request.Query.Where(parameter => parameter.Key != "lang")).Add("lang", code);
        return Tag.Plain("li", Tag.Create("a", [("href", query.Value), ("lang", code), ("hreflang", code)], name));
    }
}
