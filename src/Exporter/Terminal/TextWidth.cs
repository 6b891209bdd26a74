using Wcwidth;

namespace ClustermgrExporter.Terminal;

internal static class TextWidth
{
    /// <summary>Returns the display width in a terminal: East Asian characters count as 2 columns, combining marks as
    /// 0.</summary>
    public static int Columns(string text) =>
        text.EnumerateRunes().Sum(rune => Math.Max(0, UnicodeCalculator.GetWidth(rune)));

    /// <summary>Wraps text at spaces. A word that is longer than the width is not split.</summary>
    public static List<string> Wrap(string text, int columns)
    {
        var lines = new List<string>();
        foreach (var word in text.Split(' '))
        {
            if (lines.Count > 0 && Columns($"{lines[^1]} {word}") <= columns)
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }
        return lines;
    }
}
