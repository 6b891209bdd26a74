namespace ClustermgrExporter.Tests.Support;

/// <summary>A fenced code block.</summary>
/// <param name="Language">The language after the opening fence.</param>
/// <param name="Text">The content, without the indentation of an enclosing list.</param>
internal sealed record Block(string Language, string Text);

/// <summary>A minimal Markdown parser for the project's documents.</summary>
internal static class Markdown
{
    private const string Fence = "```";

    /// <summary>Returns the second-level sections, in order.</summary>
    public static IReadOnlyList<Section> Sections(string text)
    {
        var sections = new List<(string Title, List<string> Lines)>();
        var fenced = false;
        foreach (var line in text.Split('\n'))
        {
            if (line.TrimStart().StartsWith(Fence, StringComparison.Ordinal))
            {
                fenced = !fenced;
            }
            if (!fenced && line.StartsWith("## ", StringComparison.Ordinal))
            {
                sections.Add((line[3..], []));
            }
            else if (sections.Count > 0)
            {
                sections[^1].Lines.Add(line);
            }
        }
        return [.. sections.Select(section => new Section(section.Title, section.Lines))];
    }

    /// <summary>Returns the fenced code blocks, in order.</summary>
    /// <exception cref="FormatException">A block is not closed.</exception>
    public static IReadOnlyList<Block> Blocks(IEnumerable<string> lines)
    {
        var blocks = new List<Block>();
        var text = new StringBuilder();
        var language = (string?)null;
        var indent = 0;
        foreach (var line in lines)
        {
            var trimmed = line.TrimStart();
            if (!trimmed.StartsWith(Fence, StringComparison.Ordinal))
            {
                if (language is not null)
                {
                    text.Append(line.Length >= indent ? line[indent..] : line).Append('\n');
                }
                continue;
            }
            if (language is null)
            {
                language = trimmed[Fence.Length..].Trim();
                indent = line.Length - trimmed.Length;
                continue;
            }
            blocks.Add(new Block(language, text.ToString()));
            text.Clear();
            language = null;
        }
        return language is null ? blocks : throw new FormatException($"a block is not closed: {text}");
    }
}
