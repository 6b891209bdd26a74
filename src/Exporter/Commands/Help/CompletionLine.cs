namespace ClustermgrExporter.Commands.Help;

/// <summary>Implements <c>completion line</c>: returns the candidates for the word at the cursor as "word TAB summary",
/// or ":files" to make the shell complete file names.</summary>
internal static class CompletionLine
{
    private const string Files = ":files";

    /// <param name="typed">The words after the program name. The last word, possibly empty, is at the cursor.</param>
    public static async Task<IEnumerable<string>> CompleteAsync(
        ImmutableArray<VerbText> tree,
        string[] typed,
        AdminSession session,
        CancellationToken ct
    )
    {
        var cursor = typed.LastOrDefault("");
        var verb = tree[0];
        FlagText? flag = null;
        foreach (var word in typed.SkipLast(1))
        {
            // The word after a flag that takes a value is that value, even if it looks like a command name.
            var isValue = flag is not null;
            flag = isValue ? null : FindFlag(tree, word);
            verb = isValue ? verb : tree.FirstOrDefault(command => command.Path == $"{verb.Path} {word}".Trim(), verb);
        }
        var before = "";
        if (flag is null && cursor.StartsWith("--", StringComparison.Ordinal) && cursor.IndexOf('=') is var end and > 0)
        {
            flag = FindFlag(tree, cursor[..end]);
            (before, cursor) = (cursor[..(end + 1)], cursor[(end + 1)..]);
        }
        if (flag?.Value == "FILE")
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
            offered = verb.Verbs.Concat(verb.AllowedValues.Select(word => (word, "")));
            if (cursor.StartsWith('-') || !offered.Any())
            {
                offered = verb.Flags.Select(option =>
                    ($"{option.Name}{(option.Value is null ? "" : "=")}", option.Summary)
                );
            }
        }
        return offered
            .Where(word => word.Name.StartsWith(cursor, StringComparison.Ordinal))
            .Select(word => $"{before}{word.Name}\t{word.Summary}".TrimEnd('\t'));
    }

    private static FlagText? FindFlag(ImmutableArray<VerbText> tree, string name) =>
        tree.SelectMany(verb => verb.Flags)
            .FirstOrDefault(flag => flag.Value is not null && (flag.Name == name || flag.Aliases.Contains(name)));
}
