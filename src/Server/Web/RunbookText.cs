using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web;

internal static class RunbookText
{
    private const string Heading = "\n## ";

    public static string Read(bool isChinese)
    {
        var english = EmbeddedFile.Read(WebPaths.RunbooksFile);
        if (!isChinese)
        {
            return english;
        }
        // The Chinese file is in a subdirectory of docs/, so remove "../" from its links.
        var chinese = EmbeddedFile
            .Read("runbooks.zh.md")
            .Replace("](../runbooks.md#", "](#", StringComparison.Ordinal)
            .Replace("](../", "](", StringComparison.Ordinal);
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
}
