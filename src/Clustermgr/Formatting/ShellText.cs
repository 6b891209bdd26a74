namespace Clustermgr.Formatting;

public static class ShellText
{
    /// <summary>Puts a command argument in single quotes if a POSIX shell could misinterpret it.</summary>
    public static string Quote(string argument) =>
        argument.Length > 0 && argument.All(static c => char.IsAsciiLetterOrDigit(c) || "@%+=:,./_-".Contains(c))
            ? argument
            : $"'{argument.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
