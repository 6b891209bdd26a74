namespace Clustermgr.Formatting;

public static class Printable
{
    /// <summary>Makes untrusted text safe for a terminal by escaping non-printable characters.</summary>
    public static string From(string text) => string.Concat(text.EnumerateRunes().Select(Quoted.Escape));
}
