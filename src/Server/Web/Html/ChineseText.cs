using Microsoft.AspNetCore.Http;

namespace ClustermgrExporter.Web.Html;

/// <summary>Puts the words of a page into Chinese, by the table zh.txt. What it lacks stays English, such as the texts
/// of rules and of servers.</summary>
internal static partial class ChineseText
{
    public const string Language = "zh";

    private const string Blank = "{}";

    private static readonly Lazy<Table> Words = new(() => new(Assets.ReadText("zh.txt")));

    /// <summary>Whether the address asks for it, or it is the first language of the browser that this program
    /// knows.</summary>
    public static bool IsWanted(HttpContext context)
    {
        context.Response.Headers.Vary = "Accept-Language";
        return context.Request.Query["lang"].ToString() is { Length: > 0 } asked
            ? asked == Language
            : context
                .Request.GetTypedHeaders()
                .AcceptLanguage.OrderByDescending(language => language.Quality ?? 1)
                .Select(language => $"{language.Value}".Split('-')[0].ToLowerInvariant())
                .FirstOrDefault(language => language is Language or "en") == Language;
    }

    public static string Translate(string html) =>
        Text()
            .Replace(
                html,
                found =>
                    found.Groups["text"].Success
                        ? found.Groups["before"].Value + TranslateText(found.Groups["text"].Value)
                        : found.Value
            );

    /// <param name="html">Without tags. Names in it stay as they are, escaped.</param>
    private static string TranslateText(string html)
    {
        var text = html.Trim();
        if (text.Length == 0)
        {
            return html;
        }
        var chinese = Words.Value.Find(text);
        // A title is whom it hurts, and what is broken.
        if (chinese is null && text.Split(": ", 2) is [var whom, var what] && Words.Value.Find(whom) is { } first)
        {
            chinese = $"{first}：{Words.Value.Find(what) ?? what}";
        }
        return chinese is null ? html : html.Replace(text, chinese, StringComparison.Ordinal);
    }

    /// <summary>Commands and the names of clusters are skipped; the heads of columns are also in data-of.</summary>
    [GeneratedRegex(
        """<(code|h1(?![^>]*>Clusters</h1><p class="summary)|a(?= href="\?cluster=[^"&]*">))\b[^>]*>[^<]*"""
            + """|(?<before>>)(?<text>[^<>]+)|(?<before> data-of=")(?<text>[^"]+)""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Text();

    /// <summary>Lines of "English | Chinese"; {} stands for a name or a number, and {0} and {1} for them in
    /// turn.</summary>
    private sealed class Table(string file)
    {
        private readonly ILookup<bool, string[]> _rows = file.Split('\n')
            .Select(line => line.Split(" | "))
            .Where(row => row.Length == 2)
            .ToLookup(row => row[0].Contains(Blank, StringComparison.Ordinal));

        private Dictionary<string, string> Whole =>
            field ??= _rows[false].ToDictionary(row => row[0], row => row[1], StringComparer.Ordinal);

        private List<(Regex English, string Chinese)> Patterns =>
            field ??= [
                .. _rows[true]
                    .Select(row =>
                        (
                            new Regex($"^{string.Join("((?:(?!: ).)+?)", row[0].Split(Blank).Select(Regex.Escape))}$"),
                            row[1]
                        )
                    ),
            ];

        public string? Find(string html)
        {
            var text = html.Replace("&#x27;", "'", StringComparison.Ordinal)
                .Replace("&#39;", "'", StringComparison.Ordinal);
            return Whole.GetValueOrDefault(text)
                ?? Patterns
                    .Select(row => (Match: row.English.Match(text), row.Chinese))
                    .Where(row => row.Match.Success)
                    .Select(row =>
                        string.Format(
                            CultureInfo.InvariantCulture,
                            row.Chinese,
                            [.. row.Match.Groups.Values.Skip(1).Select(name => (object)name.Value)]
                        )
                    )
                    .FirstOrDefault();
        }
    }
}
