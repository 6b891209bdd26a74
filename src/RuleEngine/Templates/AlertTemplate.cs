using System.Collections.Concurrent;

namespace ClustermgrExporter.RuleEngine.Templates;

/// <summary>An annotation or label template: a subset of Go templates, with the functions of Prometheus.</summary>
internal sealed partial class AlertTemplate
{
    /// <summary>Parsing and rendering are recursive, and a stack overflow would end the process.</summary>
    private const int MaxParts = 1000;

    /// <summary>Most rules repeat the same long templates. Sharing them saves megabytes in each sidecar.</summary>
    private static readonly ConcurrentDictionary<string, AlertTemplate> Parsed = [];

    private readonly Node[] _nodes;

    private AlertTemplate(Node[] nodes, string text)
    {
        (_nodes, Text) = (nodes, text);
        Metrics = [.. MetricName.Matches(text).Select(name => name.Value)];
    }

    public string Text { get; }

    /// <summary>The metric names that occur in the template, which its queries may read.</summary>
    public ImmutableArray<string> Metrics { get; }

    /// <summary>Why the template could not be parsed; null if it could.</summary>
    public string? Error { get; private init; }

    [GeneratedRegex(@"\bclustermgr_[\w:]+")]
    private static partial Regex MetricName { get; }

    /// <exception cref="FormatException">The template is invalid, or uses an unsupported feature.</exception>
    public static AlertTemplate Parse(string text)
    {
        if (text.AsSpan().Count("{{") + text.AsSpan().Count('(') > MaxParts)
        {
            throw new FormatException($"the template has more than {MaxParts} actions and parentheses");
        }
        // After the split, even indexes hold literal text and odd indexes hold the contents of {{ }}.
        var parts = Action.Split(text);
        if (parts.Where((_, i) => i % 2 == 0).Any(part => part.Contains("{{", StringComparison.Ordinal)))
        {
            throw new FormatException("{{ is not closed");
        }
        var at = 0;
        var nodes = ParseBlock(parts, ref at, out var end);
        return end.Length == 0
            ? new(nodes, text)
            : throw new FormatException($"{{{{ {end} }}}} has no matching if, with or range");
    }

    /// <exception cref="FormatException">A function received an argument of the wrong type.</exception>
    public string Render(TemplateContext context)
    {
        var text = new StringBuilder();
        RenderNodes(_nodes, context, new TemplateScope(context), text);
        return text.ToString();
    }

    /// <summary>Parses a template. An invalid template renders as its error message, as in Prometheus, so the alert is
    /// still sent.</summary>
    public static AlertTemplate ParseOrReport(string text)
    {
        try
        {
            return Parsed.GetOrAdd(text, Parse);
        }
        catch (FormatException e)
        {
            return new([new(DescribeError(e), null, "", [], [])], "") { Error = e.Message };
        }
    }

    public static string DescribeError(Exception error) => $"<error expanding template: {error.Message}>";

    private static Node[] ParseBlock(string[] parts, ref int at, out string end)
    {
        var nodes = new List<Node>();
        while (at < parts.Length)
        {
            var part = parts[at++];
            if (at % 2 == 1)
            {
                nodes.Add(new(part, null, "", [], []));
                continue;
            }
            part = part.Trim();
            if (part is ['/', '*', .., '*', '/'])
            {
                continue;
            }
            var word = part.Split(' ', 2)[0];
            if (word is "end" or "else")
            {
                end = part;
                return [.. nodes];
            }
            nodes.Add(
                word is "if" or "with" or "range"
                    ? ParseCondition(part, parts, ref at)
                    : new("", TemplatePipeline.Parse(part), "", [], [])
            );
        }
        end = "";
        return [.. nodes];
    }

    /// <summary>Parses an if, with or range block, whose opening action is <paramref name="text"/>.</summary>
    private static Node ParseCondition(string text, string[] parts, ref int at)
    {
        const string Else = "else ";
        var word = text.Split(' ', 2)[0];
        var pipeline = TemplatePipeline.Parse(text[word.Length..]);
        var inner = ParseBlock(parts, ref at, out var stop);
        if (stop.StartsWith(Else, StringComparison.Ordinal))
        {
            // Treat {{ else if … }} as an if nested in the else branch; both share one {{ end }}.
            return new("", pipeline, word, inner, [ParseCondition(stop[Else.Length..].Trim(), parts, ref at)]);
        }
        var otherwise = stop == "else" ? ParseBlock(parts, ref at, out stop) : [];
        return stop == "end"
            ? new("", pipeline, word, inner, otherwise)
            : throw new FormatException($"{{{{ {text} }}}} is not ended");
    }

    private static void RenderNodes(Node[] nodes, object? dot, TemplateScope scope, StringBuilder text)
    {
        foreach (var node in nodes)
        {
            if (node.Pipeline is not { } pipeline)
            {
                text.Append(node.Text);
                continue;
            }

            var value = pipeline.Value(dot, scope);
            if (node.Word.Length == 0)
            {
                pipeline.Bind(scope, value);
                text.Append(pipeline.SetsVariables ? "" : TemplateFunctions.Print(value));
                continue;
            }

            var inner = scope.Enter();
            pipeline.Bind(inner, value);
            if (!TemplateFunctions.IsTrue(value))
            {
                RenderNodes(node.Otherwise, dot, inner, text);
            }
            else if (node.Word != "range")
            {
                RenderNodes(node.Inner, node.Word == "with" ? value : dot, inner, text);
            }
            else
            {
                foreach (var (key, item) in TemplateFunctions.Enumerate(value))
                {
                    pipeline.Bind(inner, item, key);
                    RenderNodes(node.Inner, item, inner, text);
                }
            }
        }
    }

    /// <param name="Word">The keyword if, with or range; empty for literal text or a plain pipeline.</param>
    private sealed record Node(string Text, TemplatePipeline? Pipeline, string Word, Node[] Inner, Node[] Otherwise);

    /// <summary>Matches a {{ … }} action, including the whitespace that {{- and -}} trim.</summary>
    [GeneratedRegex(@"(?:\s*\{\{- |\{\{)(.*?)(?: -\}\}\s*|\}\})", RegexOptions.Singleline)]
    private static partial Regex Action { get; }
}
