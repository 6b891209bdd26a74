namespace Clustermgr.Formatting;

public static class ShellText
{
    /// <summary>Puts a command argument in single quotes if a POSIX shell could misinterpret it.</summary>
    public static string Quote(string argument) =>
        argument.Length > 0 && argument.All(static c => char.IsAsciiLetterOrDigit(c) || "@%+=:,./_-".Contains(c))
            ? argument
            : $"'{string.Concat(argument.Select(Escape))}'";

    /// <summary>A line break or tab becomes $'\012' or $'\011', so that a command stays one line that can be
    /// pasted.</summary>
    private static string Escape(char c) =>
        c switch
        {
            '\'' => @"'\''",
            < ' ' => $@"'$'\{Convert.ToString(c, 8).PadLeft(3, '0')}''",
            _ => $"{c}",
        };
}
