namespace Clustermgr.Formatting;

public static class TextSanitizer
{
    public const int MaxChars = 200;

    /// <summary>Collapses whitespace and non-printable characters into single spaces, and truncates the text.</summary>
    public static string Clean(string text, int max = MaxChars)
    {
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
            clean.Append(rune.ToString());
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

public static class Pluralizer
{
    /// <summary>Formats a count with its noun and verb, such as "1 disk is" or "3 disks are".</summary>
    public static string Count(double count, string thing, string? verb = null)
    {
        var plural = verb switch
        {
            "is" => "are",
            "has" => "have",
            "names" => "name",
            _ => verb,
        };
        return string.Create(CultureInfo.InvariantCulture, $"{count} {thing}{(count == 1 ? "" : "s")}")
            + (verb is null ? "" : " " + (count == 1 ? verb : plural));
    }
}
