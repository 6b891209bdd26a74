using System.CommandLine.Completions;

namespace ClustermgrExporter.Commands.Help;

/// <summary>Flattens the command tree into plain records for the help, shell completion and the man page.</summary>
internal static class CommandTree
{
    public static ImmutableArray<VerbText> FromRoot(RootCommand root) =>
        [.. List(root).Select(verb => Describe(verb, root.Options.Where(option => option.Recursive)))];

    public static ImmutableArray<VerbText> FromParse(ParseResult parse) =>
        FromRoot((RootCommand)parse.RootCommandResult.Command);

    private static IEnumerable<Command> List(Command verb) => GetVisibleVerbs(verb).SelectMany(List).Prepend(verb);

    private static VerbText Describe(Command verb, IEnumerable<Option> everywhere) =>
        new(
            CommandLine.GetPath(verb),
            Text(verb.Description),
            [.. verb.Options.Where(option => !option.Hidden).Union(everywhere).Select(Describe)],
            [.. GetVisibleVerbs(verb).Select(below => (below.Name, GetSummary(below)))],
            verb.Arguments.FirstOrDefault()?.Name,
            [.. verb.Arguments.SelectMany(Choices)]
        );

    private static IEnumerable<Command> GetVisibleVerbs(Command command) =>
        command.Subcommands.Where(verb => !verb.Hidden);

    private static FlagText Describe(Option option)
    {
        var isSwitch = option.ValueType == typeof(bool) || option.ValueType == typeof(void);
        return new FlagText(
            option.Name,
            [.. option.Aliases.Where(alias => alias.StartsWith('-')).Order(StringComparer.Ordinal)],
            isSwitch ? null : option.HelpName ?? "VALUE",
            Text(option.Description),
            isSwitch ? [] : [.. Choices(option)]
        );
    }

    private static IEnumerable<string> Choices(Symbol symbol) =>
        symbol.GetCompletions(CompletionContext.Empty).Select(item => item.Label);

    private static string GetSummary(Command verb) =>
        FlagText.WithoutExample(Text(verb.Description).Split("\n\n")[0].Replace('\n', ' '));

    private static string Text(string? description) => (description ?? "").ReplaceLineEndings("\n").Trim();
}

/// <param name="Path">The full command name, such as "task enable"; empty for the root command.</param>
/// <param name="AllowedValues">The allowed values of the argument; empty if any value is allowed.</param>
internal sealed record VerbText(
    string Path,
    string Description,
    ImmutableArray<FlagText> Flags,
    ImmutableArray<(string Name, string Summary)> Verbs,
    string? Argument,
    ImmutableArray<string> AllowedValues
);

/// <param name="Value">The placeholder for the value, such as FILE; null for a boolean flag.</param>
internal sealed record FlagText(
    string Name,
    ImmutableArray<string> Aliases,
    string? Value,
    string Description,
    ImmutableArray<string> Choices
)
{
    private const int MaxSummaryLength = 80;

    public static string WithoutExample(string text) =>
        text.IndexOf(" Example:", StringComparison.Ordinal) is var end and >= 0 ? text[..end] : text;

    /// <summary>The first line of the description, without the example.</summary>
    public string Summary
    {
        get
        {
            var text = WithoutExample(Description.Split('\n')[0]).TrimEnd('.');
            return text.Length > MaxSummaryLength ? $"{text[..MaxSummaryLength]}…" : text;
        }
    }
}
