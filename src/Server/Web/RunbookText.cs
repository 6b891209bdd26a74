using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web;

internal static partial class RunbookText
{
    private const string Heading = "\n## ";

    private static readonly Lazy<Dictionary<string, string>> Translated = new(() =>
        GetEntries(EmbeddedFile.Read("runbooks.zh.md"))
    );

    public static bool IsTranslated(string file) => file is WebPaths.RunbooksFile or WebPaths.OperationsFile;

    public static bool HasChineseEntry(string anchor) => Translated.Value.ContainsKey(anchor);

    /// <summary>Returns a translated file for the web, with a note after each link to an English text.</summary>
    public static string ReadChinese(string file) =>
        file == WebPaths.RunbooksFile ? Read(isChinese: true) : MarkLinks(EmbeddedFile.Read("operations.zh.md"));

    public static string Read(bool isChinese)
    {
        var english = EmbeddedFile.Read(WebPaths.RunbooksFile);
        if (!isChinese)
        {
            return english;
        }
        var chinese = MarkLinks(EmbeddedFile.Read("runbooks.zh.md"))
            .Replace("](runbooks.md#", "](#", StringComparison.Ordinal);
        var translated = GetEntries(chinese);
        return chinese[..chinese.IndexOf(Heading, StringComparison.Ordinal)].TrimEnd()
            + string.Concat(
                GetEntries(english)
                    .Select(entry => $"\n{Heading}{translated.GetValueOrDefault(entry.Key, entry.Value).TrimEnd()}")
            )
            + "\n";
    }

    /// <summary>Splits Markdown into its "##" sections, keyed by title. Each value includes the title.</summary>
    public static Dictionary<string, string> GetEntries(string text) =>
        text.Split(Heading)
            .Skip(1)
            .ToDictionary(
                entry => entry[..entry.IndexOf('\n', StringComparison.Ordinal)],
                StringComparer.OrdinalIgnoreCase
            );

    /// <summary>The Chinese files are in a subdirectory of docs/, and link to the English ones with "../".</summary>
    private static string MarkLinks(string chinese) =>
        EnglishLink().Replace(chinese, "]($1)（英文）").Replace("](../", "](", StringComparison.Ordinal);

    [GeneratedRegex(@"(?<!英文版)\]\(\.\./([^)]+)\)")]
    private static partial Regex EnglishLink();
}
