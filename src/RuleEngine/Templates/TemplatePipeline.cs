namespace ClustermgrExporter.RuleEngine.Templates;

/// <summary>A Go template pipeline, such as <c>$value | humanizePercentage</c>. Each command receives the result of the
/// previous command.</summary>
internal sealed partial class TemplatePipeline(List<List<object>> commands)
{
    /// <summary>The variables that the pipeline assigns with := or =.</summary>
    private string[] _variables = [];

    private bool _declares;

    /// <summary>The field path after a parenthesized pipeline, such as ".Labels.cluster".</summary>
    private string _fields = "";

    public bool SetsVariables => _variables.Length > 0;

    /// <exception cref="FormatException">The text is not a valid pipeline.</exception>
    public static TemplatePipeline Parse(string text)
    {
        var assignment = Assignment.Match(text);
        var words = new Queue<string>(Word.Matches(text[assignment.Length..]).Select(word => word.Value));
        var pipeline = Parse(words, text);
        pipeline._variables = [.. assignment.Groups["name"].Captures.Select(name => name.Value)];
        pipeline._declares = assignment.Value.Contains(':', StringComparison.Ordinal);
        return words.Count == 0 ? pipeline : throw new FormatException($"{{{{ {text} }}}} has an unmatched )");
    }

    private static TemplatePipeline Parse(Queue<string> words, string source)
    {
        var commands = new List<List<object>> { new() };
        while (words.TryPeek(out var word) && word[0] != ')')
        {
            words.Dequeue();
            if (word == "|")
            {
                commands.Add([]);
            }
            else if (word == "(")
            {
                var inner = Parse(words, source);
                inner._fields = words.TryDequeue(out var end)
                    ? end[1..]
                    : throw new FormatException($"{{{{ {source} }}}} lacks a )");
                commands[^1].Add(inner);
            }
            else
            {
                commands[^1].Add(word);
            }
        }
        if (commands.Exists(command => command.Count == 0))
        {
            throw new FormatException($"{{{{ {source} }}}} has an empty command");
        }
        var unknown = commands
            .Select(command => command[0] as string ?? "")
            .FirstOrDefault(word => IsFunction(word) && !TemplateFunctions.Names.Contains(word));
        return unknown is null
            ? new(commands)
            : throw new FormatException($"the function {unknown} is not supported by the exporter");
    }

    public object? Value(object? dot, TemplateScope scope)
    {
        object? value = null;
        foreach (var (i, command) in commands.Index())
        {
            value = Value(command, i == 0 ? [] : [value], dot, scope);
        }
        return GetFields(value, _fields);
    }

    /// <summary>Assigns the pipeline's variables. In <c>range $k, $v := …</c>, the first variable gets the
    /// key.</summary>
    public void Bind(TemplateScope scope, object? value, object? key = null)
    {
        foreach (var (index, name) in _variables.Index())
        {
            scope.Set(name, index == _variables.Length - 1 ? value : key, _declares);
        }
    }

    /// <param name="piped">The result of the previous command; empty for the first command.</param>
    private static object? Value(List<object> command, object?[] piped, object? dot, TemplateScope scope)
    {
        var values = command.Skip(1).Select(word => Operand(word, dot, scope)).Concat(piped);
        return command[0] switch
        {
            // "or" and "and" short-circuit, as in Go.
            "or" or "and" when command.Count > 1 => ShortCircuit(values, stopsAt: command[0] is "or"),
            string name when IsFunction(name) => TemplateFunctions.Call(name, [.. values], scope.Context.Query),
            var only when command.Count == 1 && piped.Length == 0 => Operand(only, dot, scope),
            var other => throw new FormatException($"{other} is not a function"),
        };
    }

    private static bool IsFunction(string word) => word is not ("" or "true" or "false") && char.IsAsciiLetter(word[0]);

    private static object? ShortCircuit(IEnumerable<object?> values, bool stopsAt)
    {
        object? last = null;
        foreach (var value in values)
        {
            last = value;
            if (TemplateFunctions.IsTrue(value) == stopsAt)
            {
                break;
            }
        }
        return last;
    }

    private static object? Operand(object operand, object? dot, TemplateScope scope)
    {
        if (operand is TemplatePipeline inner)
        {
            return inner.Value(dot, scope);
        }
        var word = (string)operand;
        var name = word.Split('.')[0];
        return word switch
        {
            "true" or "false" => word == "true",
            ['`', .. var text, '`'] => text,
            ['"', .. var text, '"'] => text.Replace("\\\"", "\"", StringComparison.Ordinal)
                .Replace("\\n", "\n", StringComparison.Ordinal)
                .Replace("\\\\", "\\", StringComparison.Ordinal),
            _ when double.TryParse(word, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) => number,
            ['.', ..] => GetFields(dot, word),
            ['$', ..] => GetFields(scope.Get(name), word[name.Length..]),
            _ => throw new FormatException($"{word} is not supported by the exporter"),
        };
    }

    /// <summary>Follows a field path such as ".Labels.cluster". An empty path or "." returns the value
    /// itself.</summary>
    private static object? GetFields(object? value, string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(value, (parent, field) => (parent, field) switch
                {
                    (IReadOnlyDictionary<string, string> labels, _) => labels.GetValueOrDefault(field, ""),
                    (QueryRow row, "Labels") => row.Labels,
                    (QueryRow row, "Value") => row.Value,
                    (TemplateContext alert, "Labels") => alert.Labels,
                    (TemplateContext alert, "Value") => alert.Value,
                    (TemplateContext alert, "ExternalLabels") => alert.ExternalLabels,
                    (TemplateContext alert, "ExternalURL") => alert.ExternalUrl,
                    _ => throw new FormatException($"{path} is not supported by the exporter"),
                });

    [GeneratedRegex(@"^\s*(?<name>\$\w+)(?:\s*,\s*(?<name>\$\w+))?\s*:?=")]
    private static partial Regex Assignment { get; }

    [GeneratedRegex(
        """
            "(?:\\.|[^"\\])*"?|`[^`]*`|[|(]|\)[.\w]*|[^\s|()]+
            """
    )]
    private static partial Regex Word { get; }
}
