using Clustermgr.Configuration;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClustermgrExporter.Configuration;

/// <summary>Builds a YAML tree from parser events. YamlDotNet's YamlStream is not used, because it stops at the first
/// duplicate key, expands alias bombs and overflows the stack on deep nesting.</summary>
internal sealed class YamlTree(string text, ConfigProblems problems)
{
    /// <summary>What all aliases of a file may add to it. Whoever reads the tree visits an alias like a copy.</summary>
    private const int MaxAliasedNodes = 100_000,
        MaxAliasedText = 4 << 20;

    /// <summary>The files of other programs can be deep: each nested route of Alertmanager takes two levels.</summary>
    private const int MaxLevels = 128;

    private readonly Parser _parser = new(new StringReader(text));

    private readonly Dictionary<AnchorName, (YamlNode Node, Size Size)> _anchored = [];

    /// <summary>The document so far with its aliases written out, and the part of it that they make up.</summary>
    private Size _whole,
        _aliased;

    /// <summary>Parses a document and returns its root, or reports an error and returns null.</summary>
    /// <param name="mayBeEmpty">Whether an empty document yields a null node instead of an error.</param>
    /// <param name="isRules">True for a Prometheus rules file, whose texts may have Unicode spaces.</param>
    public static YamlNode? Parse(string text, ConfigProblems problems, bool mayBeEmpty = false, bool isRules = false)
    {
        text = text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n'); // normalize line endings
        if (YamlSyntax.ControlCharacter.Match(text) is { Success: true } control)
        {
            problems.Error(YamlSyntax.GetLine(control, text), "holds a control character; the file must be plain text");
            return null;
        }
        if (!isRules && ReportUnicodeSpace(text, problems))
        {
            return null;
        }
        try
        {
            var source = isRules ? $"make it with: {RulesFile.PrintCommand}" : "start from exporter.example.yaml";
            return new YamlTree(text, problems).Document(mayBeEmpty ? null : $"the file is empty; {source}");
        }
        catch (YamlException) when (ReportUnicodeSpace(text, problems)) { }
        catch (YamlException e)
        {
            var (line, message) = YamlSyntax.Describe(e, text);
            problems.Error(line, message);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // On some invalid input, YamlDotNet throws other exceptions, such as IndexOutOfRangeException.
            problems.Error(1, $"not YAML ({e.GetType().Name} while parsing); compare it with exporter.example.yaml");
        }

        return null;
    }

    /// <summary>Reports the first Unicode space where YAML needs an ASCII space. Returns whether there was
    /// one.</summary>
    public static bool ReportUnicodeSpace(string text, ConfigProblems problems)
    {
        if (YamlSyntax.UnicodeSpace.Match(text) is not { Success: true } match)
        {
            return false;
        }
        var blank = match.Groups[1].Value[0];
        problems.Error(
            YamlSyntax.GetLine(match, text),
            $"has a {(blank == '\u00A0' ? "no-break space" : "special space")} (U+{(int)blank:X4}) where YAML needs a "
                + "blank, as text from a web page does; type the blank again"
        );
        return true;
    }

    private YamlNode? Document(string? errorIfEmpty)
    {
        _parser.Consume<StreamStart>();
        if (!_parser.TryConsume<DocumentStart>(out _))
        {
            if (errorIfEmpty is null)
            {
                return new YamlNode(YamlKind.Text, 1, Plain: true);
            }
            problems.Error(1, errorIfEmpty);
            return null;
        }

        var root = Node(1);
        _parser.Consume<DocumentEnd>();
        if (_parser.TryConsume<DocumentStart>(out var second))
        {
            problems.Error(GetLine(second), "a second document starts here; keep one document in the file");
            return null;
        }

        return root;
    }

    private YamlNode Node(int level)
    {
        var start = _parser.Consume<ParsingEvent>();
        var line = GetLine(start);
        if (level > MaxLevels)
        {
            throw new YamlException(start.Start, start.End, YamlSyntax.TooDeep);
        }
        if (start is AnchorAlias alias && _anchored.GetValueOrDefault(alias.Value) is ({ } known, var size))
        {
            (_whole, _aliased) = (_whole.Add(size), _aliased.Add(size));
            return _aliased is { Nodes: <= MaxAliasedNodes, Text: <= MaxAliasedText }
                ? known
                : throw new YamlException(start.Start, start.End, YamlSyntax.TooManyAliases);
        }
        var before = _whole;
        _whole = _whole.Add(new(1, (start as Scalar)?.Value.Length ?? 0));
        var node = start switch
        {
            Scalar scalar => new YamlNode(YamlKind.Text, line, scalar.Value, scalar.Style == ScalarStyle.Plain),
            SequenceStart => new YamlNode(YamlKind.List, line) { Items = Items(level) },
            MappingStart => new YamlNode(YamlKind.Map, line) { Entries = Entries(level) },
            _ => new YamlNode(YamlKind.Refused, line),
        };
        if (start is NodeEvent { Anchor: { IsEmpty: false } anchor, Tag.IsEmpty: true })
        {
            _anchored[anchor] = (node, new(_whole.Nodes - before.Nodes, _whole.Text - before.Text));
            return node;
        }
        if (Validate(start) is not { } error)
        {
            return node;
        }
        problems.Error(line, error);
        return new YamlNode(YamlKind.Refused, line);
    }

    private ImmutableArray<YamlNode> Items(int level)
    {
        var items = ImmutableArray.CreateBuilder<YamlNode>();
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(Node(level + 1));
        }
        return items.ToImmutable();
    }

    private ImmutableArray<KeyValuePair<YamlNode, YamlNode>> Entries(int level)
    {
        var entries = ImmutableArray.CreateBuilder<KeyValuePair<YamlNode, YamlNode>>();
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            entries.Add(new(Node(level + 1), Node(level + 1)));
        }
        return entries.Any(IsMerge) ? Merge(entries) : entries.ToImmutable();
    }

    /// <summary>Applies YAML merge keys. Explicit entries take precedence over merged entries.</summary>
    private ImmutableArray<KeyValuePair<YamlNode, YamlNode>> Merge(
        IReadOnlyList<KeyValuePair<YamlNode, YamlNode>> entries
    )
    {
        var own = entries.Where(entry => !IsMerge(entry)).ToList();
        var maps = entries
            .Where(IsMerge)
            .SelectMany(entry => entry.Value.Kind == YamlKind.List ? entry.Value.Items : [entry.Value])
            .ToList();
        if (maps.Exists(map => map.Kind is YamlKind.Text or YamlKind.List))
        {
            problems.Error(entries.First(IsMerge).Key.Line, "<< merges only mappings; write <<: *name");
        }
        var merged = maps.SelectMany(map => map.Entries);
        return [.. own, .. merged.ExceptBy(own.Select(entry => entry.Key.Text), entry => entry.Key.Text)];
    }

    private static bool IsMerge(KeyValuePair<YamlNode, YamlNode> entry) => entry.Key.Text == "<<";

    private static string? Validate(ParsingEvent node) =>
        node switch
        {
            AnchorAlias => "no anchor (&) above has the name of this alias (*); quote a text that begins with *",
            NodeEvent { Tag.IsEmpty: false } => "tags (!) are not supported; remove it",
            _ => null,
        };

    private static int GetLine(ParsingEvent parsed) => (int)parsed.Start.Line;

    private readonly record struct Size(int Nodes, int Text)
    {
        public Size Add(Size other) => new(Nodes + other.Nodes, Text + other.Text);
    }
}

internal static partial class YamlSyntax
{
    public const string TooDeep = "nested too deeply; no setting is deeper than four levels";

    public const string TooManyAliases = "the aliases stand for more than 100,000 values or 4 MiB; use fewer";

    public static (int Line, string Message) Describe(YamlException e, string text)
    {
        var line = Math.Max(1, (int)e.Start.Line);
        if (e.Message is TooDeep or TooManyAliases)
        {
            return (line, e.Message);
        }
        // The parser may report a tab on an earlier line, so search forward from the reported line.
        if (
            e.Message.Contains("tab", StringComparison.Ordinal)
            && text.Split('\n').Index().Skip(line - 1).FirstOrDefault(row => TabIndentation.IsMatch(row.Item))
                is (var indented, not null)
        )
        {
            return (indented + 1, "indented by a tab; YAML indents by spaces only");
        }
        if (PasteArtifact.Match(text) is { Success: true } mark)
        {
            return mark.Value[0] == '`'
                ? (GetLine(mark, text), "has a Markdown code fence (```); delete that line")
                : (
                    GetLine(mark, text),
                    $"has {mark.Value} (U+{(int)mark.Value[0]:X4}), which only looks like the sign that YAML needs; type it "
                        + "again"
                );
        }
        var complaint = char.ToLowerInvariant(e.Message[0]) + e.Message[1..].TrimEnd('.');
        return (line, $"not YAML: {complaint}; check indentation, colons and quotes here and on the line before");
    }

    public static int GetLine(Match match, string text) => 1 + text.AsSpan(0, match.Index).Count('\n');

    /// <summary>Matches control characters. YamlDotNet treats U+0000 as end of file and would silently drop the rest;
    /// other control characters indicate a binary file.</summary>
    [GeneratedRegex(@"[^\P{Cc}\t\n]|[\u2028\u2029]")]
    public static partial Regex ControlCharacter { get; }

    /// <summary>Matches a Unicode space, such as U+00A0, in the indentation or after a colon or hyphen, where it would
    /// change the meaning of the line.</summary>
    [GeneratedRegex(
        @"^(?:[ -]*|[ -]*[A-Za-z_]+:)([\u00A0\u1680\u2000-\u200B\u202F\u205F\u3000])",
        RegexOptions.Multiline
    )]
    public static partial Regex UnicodeSpace { get; }

    /// <summary>Matches copy-and-paste artifacts: Markdown fences, full-width colons and commas, and curly
    /// quotes.</summary>
    [GeneratedRegex(@"^```|[\uFF1A\uFF0C\u201C\u201D\u2018\u2019]", RegexOptions.Multiline)]
    private static partial Regex PasteArtifact { get; }

    [GeneratedRegex(@"^[\s-]*\t")]
    private static partial Regex TabIndentation { get; }
}
