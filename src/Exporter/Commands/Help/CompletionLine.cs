using Clustermgr.Admin;

namespace ClustermgrExporter.Commands.Help;

/// <summary>Implements <c>completion line</c>: returns the candidates for the word at the cursor as "word TAB summary",
/// or ":files" to make the shell complete file names.</summary>
internal static class CompletionLine
{
    private const string Files = ":files";

    /// <param name="typed">The words after the program name. The last word, possibly empty, is at the cursor.</param>
    public static async Task<IEnumerable<string>> CompleteAsync(
        Command root,
        string[] typed,
        AdminSession session,
        CancellationToken ct
    )
    {
        var cursor = typed.LastOrDefault("");
        var subcommand = root;
        Option? flag = null;
        foreach (var word in typed.SkipLast(1))
        {
            // The word after a flag that takes a value is that value, even if it looks like a command name.
            var isValue = flag is not null;
            flag = isValue ? null : FindFlag(root, word);
            subcommand = isValue
                ? subcommand
                : subcommand.Commands.FirstOrDefault(below => below.Name == word, subcommand);
        }
        var before = "";
        if (flag is null && cursor.StartsWith("--", StringComparison.Ordinal) && cursor.IndexOf('=') is var end and > 0)
        {
            flag = FindFlag(root, cursor[..end]);
            (before, cursor) = (cursor[..(end + 1)], cursor[(end + 1)..]);
        }
        if (flag?.Placeholder == "FILE")
        {
            return [Files];
        }
        IEnumerable<(string Name, string Summary)> offered;
        if (before.Length > 0 || flag is not null)
        {
            var values =
                flag is not null && CompletionValues.Flags.Contains(flag.Name)
                    ? await CompletionValues.GetAsync(flag.Name, typed, session, ct)
                    : flag?.Choices ?? [];
            offered = values.Select(value => (value, ""));
        }
        else
        {
            offered = subcommand
                .Commands.Select(below => (below.Name, below.Summary))
                .Concat((subcommand.Argument?.Choices ?? []).Select(word => (word, "")));
            if (cursor.StartsWith('-') || !offered.Any())
            {
                offered = subcommand.Flags.Select(option =>
                    ($"{option.Name}{(option.Placeholder is null ? "" : "=")}", option.Summary)
                );
            }
        }
        return offered
            .Where(word => word.Name.StartsWith(cursor, StringComparison.Ordinal))
            .Select(word => $"{before}{word.Name}\t{word.Summary}".TrimEnd('\t'));
    }

    private static Option? FindFlag(Command root, string name) =>
        root
            .Tree.SelectMany(subcommand => subcommand.Flags)
            .FirstOrDefault(flag => flag.Placeholder is not null && flag.ShortNames.Append(flag.Name).Contains(name));
}
