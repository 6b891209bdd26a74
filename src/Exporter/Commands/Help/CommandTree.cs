using System.CommandLine.Completions;

namespace ClustermgrExporter.Commands.Help;

/// <summary>The visible commands and flags, as the help, shell completion and the man page show them.</summary>
internal static class CommandTree
{
    private const int MaxSummaryLength = 80;

    extension(Symbol symbol)
    {
        public string Text => (symbol.Description ?? "").ReplaceLineEndings("\n").Trim();

        /// <summary>The allowed values of a flag or argument; empty if any value is allowed.</summary>
        public IEnumerable<string> Choices => symbol.GetCompletions(CompletionContext.Empty).Select(item => item.Label);
    }

    extension(Command command)
    {
        /// <summary>The full name, such as "task enable"; empty for the root command.</summary>
        public string Path => command.Parent is { } parent ? $"{parent.Path} {command.Name}".Trim() : "";

        private Command? Parent => command.Parents.OfType<Command>().FirstOrDefault();

        public IEnumerable<Command> Commands => command.Subcommands.Where(subcommand => !subcommand.Hidden);

        /// <summary>The command itself, followed by all commands below it.</summary>
        public IEnumerable<Command> Tree => command.Commands.SelectMany(subcommand => subcommand.Tree).Prepend(command);

        public IEnumerable<Option> Flags =>
            command
                .Options.Where(option => !option.Hidden)
                .Union(command.Parent?.Flags.Where(option => option.Recursive) ?? []);

        public Argument? Argument => command.Arguments.FirstOrDefault();

        /// <summary>The first paragraph of the description, without the example.</summary>
        public string Summary => WithoutExample(command.Text.Split("\n\n")[0].Replace('\n', ' '));
    }

    extension(Option flag)
    {
        public IEnumerable<string> ShortNames =>
            flag.Aliases.Where(alias => alias.StartsWith('-')).Order(StringComparer.Ordinal);

        /// <summary>The placeholder for the value, such as FILE; null for a boolean flag.</summary>
        public string? Placeholder =>
            flag.ValueType == typeof(bool) || flag.ValueType == typeof(void) ? null : flag.HelpName ?? "VALUE";

        /// <summary>The first line of the description, without the example.</summary>
        public string Summary => Shorten(WithoutExample(flag.Text.Split('\n')[0]).TrimEnd('.'));
    }

    private static string WithoutExample(string text) => text.Split(" Example:")[0];

    private static string Shorten(string text) =>
        text.Length > MaxSummaryLength ? $"{text[..MaxSummaryLength]}…" : text;
}
