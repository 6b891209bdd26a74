namespace Clustermgr.Formatting;

/// <summary>Quotes an untrusted value for an error message: on one line, and with a limited length.</summary>
public static class Quoted
{
    public static string From(string value, int maxCharacters = 80)
    {
        var text = new StringBuilder("\"");
        foreach (var rune in value.EnumerateRunes())
        {
            if (text.Length > maxCharacters)
            {
                return text.Append("…\"").ToString();
            }
            text.Append(rune.Value is '"' or '\\' ? $"\\{rune}" : Escape(rune));
        }

        return text.Append('"').ToString();
    }

    public static string Escape(Rune rune) =>
        IsPrintable(rune) ? rune.ToString() : string.Create(CultureInfo.InvariantCulture, $"\\u{rune.Value:x4}");

    /// <summary>False for characters that break or reorder a line, and for U+FFFD, which replaces invalid
    /// Unicode.</summary>
    public static bool IsPrintable(Rune rune) =>
        rune != Rune.ReplacementChar
        && Rune.GetUnicodeCategory(rune)
            is not (
                UnicodeCategory.Control
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
                or UnicodeCategory.Surrogate
                or UnicodeCategory.Format
            );
}
