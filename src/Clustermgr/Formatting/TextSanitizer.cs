namespace Clustermgr.Formatting;

public static class TextSanitizer
{
    public const int MaxChars = 200;

    /// <summary>Collapses whitespace and non-printable characters into single spaces, and truncates the text.</summary>
    public static string Clean(string text, int max = MaxChars)
    {
        if (text.Length == 0)
        {
            return text;
        }
        var clean = new StringBuilder(Math.Min(text.Length, max + 1));
        var space = false;
        foreach (var rune in text.EnumerateRunes())
        {
            if (Rune.IsWhiteSpace(rune) || !Quoted.IsPrintable(rune))
            {
                space = clean.Length > 0;
                continue;
            }
            if (clean.Length + (space ? 1 : 0) + rune.Utf16SequenceLength >= max)
            {
                return clean.Append('…').ToString();
            }
            if (space)
            {
                clean.Append(' ');
            }
            space = false;
            clean.Append(rune);
        }
        return clean.ToString();
    }

    /// <summary>Removes secrets from a response text, since a server may echo the request.</summary>
    public static string Redact(string text, params ReadOnlySpan<string?> hidden)
    {
        foreach (var secret in hidden)
        {
            if (!string.IsNullOrEmpty(secret))
            {
                text = text.Replace(secret, "(secret)", StringComparison.Ordinal);
            }
        }
        return text;
    }
}
