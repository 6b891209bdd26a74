using System.CommandLine;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Validates the command lines in the documentation with the program's own parser.</summary>
internal static partial class CommandCalls
{
    private static readonly RootCommand Root = CommandLine.Create(() =>
        throw new InvalidOperationException("nothing is run here")
    );

    /// <summary>Returns the arguments of each clustermgr-exporter call in a code block, up to the end of the shell
    /// command.</summary>
    public static IEnumerable<string> In(string block) =>
        Call().Matches(block).Select(call => call.Groups[1].Value.Trim());

    /// <summary>Returns the parser's error message, or "" if the arguments are valid.</summary>
    public static string Complaint(string arguments)
    {
        var parse = Root.Parse(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var unread =
            parse.UnmatchedTokens.Count > 0 ? [.. parse.UnmatchedTokens] : parse.Errors.Select(error => error.Message);
        return parse.Errors.Count == 0 ? "" : $"clustermgr-exporter {arguments}: {string.Join("; ", unread)}";
    }

    [GeneratedRegex(@"(?<![\w/.-])clustermgr-exporter ([^\n|;&>#]*)")]
    private static partial Regex Call();
}
