using System.CommandLine.Help;
using System.CommandLine.Invocation;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Help;

/// <summary>Generates --help: commands and flags in groups, wrapped to the terminal width.</summary>
internal static class HelpText
{
    private const int Indent = 2,
        PipeColumns = 100,
        MaxNameColumns = 34,
        MinTextColumns = 30;

    /// <summary>The flag groups in display order. A flag belongs to the first group with a matching prefix.</summary>
    private static readonly (string Title, string[] Prefixes)[] FlagGroups =
    [
        ("Flags", []),
        ("Clusters", ["--config.file", "--clustermgr.", "--cluster=", "--shard=", "--total-shards="]),
        ("Serving", ["--web."]),
        ("Log and state", ["--log.", "--storage.", "--config.check"]),
        ("General", ["--help", "--version"]),
    ];

    private static readonly (string Title, string[] Commands)[] CommandGroups =
    [
        ("Set up", ["init", "doctor", "test-page", "rules", "dashboards"]),
        ("Run", ["serve", "demo", "healthcheck"]),
        ("Inspect", ["status", "history", "report", "runbook"]),
        ("Show and change a cluster", ["disk", "task", "member", "leader"]),
        ("Other commands", ["simulate", "rehearse", "alerting", "completion", "man", "version"]),
    ];

    public static void Install(RootCommand root)
    {
        var help = root.Options.OfType<HelpOption>().Single();
        help.Action = new PrintHelpAction();
        help.Description = "Show this help.";
        var version = root.Options.OfType<VersionOption>().Single();
        version.Description = "Show the version. The command version prints details.";
    }

    public static string Generate(Command subcommand, int columns)
    {
        var paragraphs = subcommand
            .Text.Split("\n\n")
            .Select(paragraph =>
                (IsAligned(paragraph) ? paragraph : paragraph.ReplaceLineEndings(" "))
                    .Split('\n')
                    .SelectMany(line =>
                        line.Length > columns ? TextWidth.Wrap(line, Math.Max(MinTextColumns, columns)) : [line]
                    )
            );
        var text = new StringBuilder().AppendJoin("\n\n", paragraphs.Select(lines => string.Join('\n', lines)));
        text.Append('\n');
        var command =
            subcommand is RootCommand ? "[COMMAND]"
            : subcommand.Commands.Any() ? "COMMAND"
            : "";
        string[] usage =
        [
            "clustermgr-exporter",
            subcommand.Path,
            subcommand.Argument?.Name ?? "",
            command,
            "[FLAG...]",
        ];
        text.Append($"\nUsage:\n  {string.Join(' ', usage.Where(word => word.Length > 0))}\n");
        if (subcommand.Argument is { } argument && argument.Choices.Any())
        {
            text.Append($"\n{argument.Name}:\n");
            Wrap(text, "", string.Join(", ", argument.Choices), 0, columns);
        }
        (string, string[])[] groups =
            subcommand is RootCommand
                ? CommandGroups
                : [("Commands", [.. subcommand.Commands.Select(below => below.Name)])];
        foreach (var (title, names) in groups)
        {
            var subcommands = subcommand.Commands.Where(below => names.Contains(below.Name));
            Section(text, title, [.. subcommands.Select(below => (below.Name, below.Summary))], columns);
        }
        var flags = subcommand.Flags.ToLookup(GetGroup, flag => (FormatNames(flag), flag.Text));
        foreach (var (title, _) in FlagGroups)
        {
            Section(text, title, [.. flags[title]], columns);
        }
        return text.ToString();
    }

    /// <summary>Whether a paragraph is aligned in columns by hand, and so keeps its line breaks.</summary>
    public static bool IsAligned(string paragraph) => paragraph.Contains("   ") || paragraph.Contains("  clustermgr-");

    private static void Section(StringBuilder text, string title, ImmutableArray<(string, string)> lines, int columns)
    {
        if (lines.IsEmpty)
        {
            return;
        }
        text.Append($"\n{title}:\n");
        var width = Math.Min(MaxNameColumns, lines.Max(line => line.Item1.Length));
        foreach (var (name, about) in lines)
        {
            Wrap(text, name, about.ReplaceLineEndings(" "), width + 2, columns);
        }
    }

    /// <summary>Appends a name and its wrapped description. The description starts on the next line if the name is too
    /// long.</summary>
    private static void Wrap(StringBuilder text, string name, string words, int width, int columns)
    {
        text.Append(' ', Indent).Append(name);
        if (name.Length > 0 && name.Length > width - 2)
        {
            text.Append('\n').Append(' ', Indent);
            name = "";
        }
        // Start the example on a new line.
        var parts =
            width > 0 ? words.Replace(" Example: ", "\nExample: ", StringComparison.Ordinal).Split('\n') : [words];
        var room = Math.Max(MinTextColumns, columns - Indent - width);
        text.Append(' ', width - name.Length)
            .AppendJoin($"\n{new string(' ', Indent + width)}", parts.SelectMany(part => TextWidth.Wrap(part, room)))
            .Append('\n');
    }

    private static string GetGroup(Option flag) =>
        FlagGroups
            .FirstOrDefault(
                group => group.Prefixes.Any(prefix => $"{flag.Name}=".StartsWith(prefix, StringComparison.Ordinal)),
                FlagGroups[0]
            )
            .Title;

    private static string FormatNames(Option flag) =>
        string.Concat(flag.ShortNames.Where(alias => alias != "-?").Select(alias => $"{alias}, "))
        + flag.Name
        + (flag.Placeholder is { } value ? $"={value}" : "");

    private sealed class PrintHelpAction : SynchronousCommandLineAction
    {
        public override int Invoke(ParseResult parseResult)
        {
            ProgramConsole.Out.Write(
                Generate(parseResult.CommandResult.Command, ProgramConsole.Size()?.Columns ?? PipeColumns)
            );
            return ExitCodes.Done;
        }
    }
}
