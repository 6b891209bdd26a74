using Clustermgr.Formatting;

namespace Clustermgr.Parsing;

public static class MemberText
{
    /// <summary>A host name has at most 253 bytes, and clustermgr sends nothing longer.</summary>
    public const int MaxBytes = 256;

    private const string Ellipsis = "…";

    /// <summary>Escapes non-printable characters as \u001b, and truncates long text with an ellipsis. Line feeds and
    /// tabs are kept, because each output format escapes them itself.</summary>
    public static string Truncate(string text, out bool cut)
    {
        cut = false;
        if (text.Length <= MaxBytes && !text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            return text;
        }
        var bounded = new StringBuilder();
        var bytes = 0;
        var last = 0; // the longest prefix that leaves room for the ellipsis
        foreach (var rune in text.EnumerateRunes())
        {
            var escaped = rune.Value is '\n' or '\t' ? rune.ToString() : Quoted.Escape(rune);
            bytes += Encoding.UTF8.GetByteCount(escaped);
            if (bytes > MaxBytes)
            {
                cut = true;
                return bounded.ToString(0, last) + Ellipsis;
            }
            bounded.Append(escaped);
            if (bytes <= MaxBytes - Encoding.UTF8.GetByteCount(Ellipsis))
            {
                last = bounded.Length;
            }
        }
        return bounded.ToString();
    }
}
