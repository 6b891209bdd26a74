using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web.Html;

/// <summary>A language of the pages, with its table of <see cref="Messages"/>.</summary>
internal sealed class Language
{
    public static readonly Language English = new("en", () => []);

    public static readonly Language Chinese = new("zh", () => Assets.ReadText("zh.txt").Split('\n'));

    private readonly Lazy<Dictionary<string, string>> _table;

    private Language(string code, Func<string[]> readLines)
    {
        Code = code;
        _table = new(() =>
            readLines()
                .Select(line => line.Split(" = ", 2))
                .Where(row => row.Length == 2)
                .ToDictionary(row => row[0], row => row[1], StringComparer.Ordinal)
        );
    }

    public string Code { get; }

    /// <summary>Composite formats by key.</summary>
    public IReadOnlyDictionary<string, string> Table => _table.Value;

    /// <summary>The one that the address asks for, else the browser's first choice among those that exist.</summary>
    public static Language Negotiate(HttpContext context)
    {
        context.Response.Headers.Vary = "Accept-Language";
        var code = context.Request.Query["lang"].ToString() is { Length: > 0 } asked
            ? asked
            : context
                .Request.GetTypedHeaders()
                .AcceptLanguage.OrderByDescending(language => language.Quality ?? 1)
                .Select(language => $"{language.Value}".Split('-')[0].ToLowerInvariant())
                .FirstOrDefault(language => language == Chinese.Code || language == English.Code);
        return code == Chinese.Code ? Chinese : English;
    }

    public string GetFormat(Message message) => Table.GetValueOrDefault(message.Key, message.English);
}
