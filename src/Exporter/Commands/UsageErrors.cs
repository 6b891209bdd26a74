using System.CommandLine.Parsing;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands.Help;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands;

/// <summary>Prints command-line parse errors, with a suggestion for each unknown word. Never prints a flag's value,
/// which may be a secret.</summary>
internal static partial class UsageErrors
{
    /// <summary>Maps words that users commonly type to the names that this program uses.</summary>
    private static readonly Dictionary<string, string> Synonyms = new(StringComparer.Ordinal)
    {
        ["on"] = "enable",
        ["off"] = "disable",
        ["--to"] = "--peer",
    };

    /// <summary>The parser takes an unknown flag for a command's single argument, if that is still missing.</summary>
    public static IEnumerable<string> FindFlagsTakenAsArgument(ParseResult parse) =>
        parse.CommandResult is { Command.Arguments: [Argument<string>], Tokens: [{ Value: ['-', '-', ..] word }, ..] }
            ? [word]
            : [];

    public static void Print(ParseResult parse)
    {
        var subcommand = parse.CommandResult.Command;
        var call = $"clustermgr-exporter {subcommand.Path}".Trim();
        if (
            subcommand.Subcommands.Count > 0
            && parse.UnmatchedTokens.All(word => word.StartsWith('-'))
            && subcommand is not RootCommand
        )
        {
            var known = subcommand.Commands.ToList();
            ProgramConsole.Error.WriteLine(
                $"specify a subcommand: {call} {string.Join(" | ", known.Select(command => command.Name))}"
            );
            var example = Example().Match(known[0].Description ?? "");
            ProgramConsole.Error.WriteLine(
                example.Success ? example.Groups[1].Value : $"{call} --help lists all commands and flags"
            );
            return;
        }
        var before = "";
        foreach (var word in FindFlagsTakenAsArgument(parse).Concat(parse.UnmatchedTokens))
        {
            var isValue = !word.StartsWith('-') && before.StartsWith('-') && !before.Contains('=');
            if (!isValue)
            {
                ProgramConsole.Error.WriteLine(Describe(word, subcommand, parse.CommandResult.Tokens.Count > 0));
            }
            if (!isValue && !word.StartsWith('-') && subcommand.Subcommands.Count > 0)
            {
                break; // the remaining words belong to the unknown command
            }
            before = word;
        }
        if (
            subcommand.Arguments is [{ Arity.MinimumNumberOfValues: > 0 } missing]
            && parse.CommandResult.Tokens.Count == 0
            && parse.UnmatchedTokens.All(word => word.StartsWith('-'))
        )
        {
            var value = Example().Match(missing.Description ?? "").Groups[1].Value;
            ProgramConsole.Error.WriteLine($"{missing.Name} is missing, as in {call} {value}");
        }
        else if (parse.UnmatchedTokens.Count == 0)
        {
            foreach (var error in parse.Errors)
            {
                ProgramConsole.Error.WriteLine(
                    error.SymbolResult is OptionResult { Tokens.Count: 0, Option: var flag }
                        ? $"nothing follows {flag.Name}; write {flag.Name}={flag.HelpName}, or leave the flag out"
                        : error.Message
                );
            }
        }
        ProgramConsole.Error.WriteLine($"{call} --help lists all commands and flags");
    }

    /// <summary>Finds the first flag of the form --flag= without a value. The parser would take the next word as its
    /// value.</summary>
    public static string? FindFlagWithoutValue(IReadOnlyList<string> args) =>
        args.TakeWhile(word => word != "--")
            .FirstOrDefault(word =>
                word.StartsWith("--", StringComparison.Ordinal) && word.IndexOf('=') == word.Length - 1
            );

    /// <param name="hasArgument">Whether the command has already received its positional argument.</param>
    private static string Describe(string word, Command subcommand, bool hasArgument)
    {
        if (!word.StartsWith('-') && subcommand.Arguments.Count > 0 && !hasArgument)
        {
            return $"the command comes first: clustermgr-exporter {subcommand.Path} {word}";
        }
        if (!word.StartsWith('-') && subcommand.Subcommands.Count == 0)
        {
            var flag =
                subcommand.Arguments.Count == 0 ? subcommand.Options.FirstOrDefault(option => !option.Hidden) : null;
            var hint =
                subcommand.Name == "status" ? $"; did you mean {(IsFile(word) ? "--config.file" : "--cluster")}={word}?"
                : flag is null ? ""
                : $": {subcommand.Path} takes flags, such as {flag.Name}";
            return $"{Quoted.From(word)} is an unexpected argument{hint}";
        }
        if (!word.StartsWith('-'))
        {
            return $"there is no command {Quoted.From(word)} "
                + $"here{Suggestion(word, subcommand.Subcommands.Select(command => command.Name))}";
        }
        var unknown = word.Split('=', 2)[0];
        var names = subcommand.Options.Where(option => !option.Hidden).Select(option => option.Name);
        return $"there is no flag {Quoted.From(unknown)}{Suggestion(unknown, names)}";
    }

    private static bool IsFile(string word) => word.Contains('/') || Path.GetExtension(word) is ".yaml" or ".yml";

    [GeneratedRegex("(?:^| )Example: (.*)$", RegexOptions.Multiline)]
    private static partial Regex Example();

    private static string Suggestion(string word, IEnumerable<string> known)
    {
        var names = known.Order(StringComparer.Ordinal).ToList();
        return Synonyms.TryGetValue(word, out var meant) && names.Contains(meant)
            ? $"; did you mean {Quoted.From(meant)}?"
            : WordSuggestion.Hint(word, names, "");
    }
}
