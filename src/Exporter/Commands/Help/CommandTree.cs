using System.CommandLine.Completions;

namespace ClustermgrExporter.Commands.Help;

/// <summary>The verbs of the command line as completion scripts and the manual page need them.</summary>
internal static class CommandTree
{
    /// <summary>Returns the program itself first, under the empty path; then every verb before its own verbs.</summary>
    public static ImmutableArray<VerbText> FromRoot(RootCommand root) =>
        [.. List(root).Select(verb => Describe(verb, root.Options.Where(option => option.Recursive)))];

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

/// <param name="Path">"task enable"; "" for the program itself.</param>
/// <param name="Description">Paragraphs with an empty line between them.</param>
/// <param name="AllowedValues">Of the argument; empty for any.</param>
internal sealed record VerbText(
    string Path,
    string Description,
    ImmutableArray<FlagText> Flags,
    ImmutableArray<(string Name, string Summary)> Verbs,
    string? Argument,
    ImmutableArray<string> AllowedValues
);

/// <param name="Name">With its dashes.</param>
/// <param name="Aliases">Short ones, with their dash.</param>
/// <param name="Value">The placeholder of its value, such as FILE; null for a switch.</param>
/// <param name="Description">Ends with an example.</param>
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
