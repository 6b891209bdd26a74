using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>One YAML mapping of the configuration, with its path for messages, such as clusters[0].auth. Command-line
/// flags are read through this class too; messages then name the flag. Keys that no reader queries are reported as
/// unknown, so readers must query all their keys, even after an error.</summary>
internal sealed class ConfigSection(YamlNode map, string path, ConfigProblems problems)
{
    /// <summary>Longer keys are truncated in messages.</summary>
    private const int MaxPlainKey = 60;

    private readonly Dictionary<string, (YamlNode Key, YamlNode Value)> _values = [];
    private readonly OrderedDictionary<string, bool> _knownKeys = [];

    public int Line => map.Line;

    public string Path => path;

    public ConfigProblems Problems => problems;

    public bool IsEmpty => map.Entries.IsEmpty;

    /// <summary>Returns all keys and marks them as known, for mappings whose keys the user chooses.</summary>
    public IEnumerable<string> TakeKeys()
    {
        foreach (var key in _values.Keys)
        {
            _knownKeys[key] = true;
        }
        return _values.Keys;
    }

    /// <summary>Opens a mapping, and reports duplicate and (later) unknown keys. Returns null and reports an error if
    /// the node is not a mapping.</summary>
    /// <param name="refused">Forbidden keys, each with its error message. Their values are never shown.</param>
    /// <param name="hideUnknownKeys">Hides unknown keys in messages unless they look like typos, because in <c>auth: {
    /// hunter2 }</c> the key is the secret.</param>
    public static ConfigSection? Open(
        YamlNode node,
        string path,
        ConfigProblems problems,
        IReadOnlyDictionary<string, string>? refused = null,
        bool hideUnknownKeys = false
    )
    {
        if (node.Kind != YamlKind.Map)
        {
            if (node.Kind != YamlKind.Refused)
            {
                var subject = path.Length == 0 ? "the file" : path;
                problems.Error(node.Line, $"{subject} must be a mapping (key: value), not {DescribeKind(node)}");
            }
            return null;
        }
        var section = new ConfigSection(node, path, problems);
        foreach (var (key, value) in node.Entries)
        {
            section.Take(key, value, refused);
        }
        problems.CheckAtEnd(() => section.ReportUnknown(hideUnknownKeys));
        return section;
    }

    /// <summary>Opens the mapping under a key; returns null if it is absent or invalid. See
    /// <see cref="Open"/>.</summary>
    public ConfigSection? Section(
        string key,
        IReadOnlyDictionary<string, string>? refused = null,
        bool hideUnknownKeys = false
    ) => Node(key) is { } node ? Open(node, GetPath(key), problems, refused, hideUnknownKeys) : null;

    /// <summary>Opens each mapping in the list under a key. See <see cref="Open"/>.</summary>
    public IEnumerable<ConfigSection> Sections(string key, IReadOnlyDictionary<string, string>? refused = null) =>
        (List(key) ?? [])
            .Select((node, i) => Open(node, $"{GetPath(key)}[{i}]", problems, refused))
            .OfType<ConfigSection>();

    public void Error(string key, string reason) => problems.Error(GetLine(key), $"{GetPath(key)} {reason}");

    public void Warning(string key, string reason) => problems.Warning(GetLine(key), $"{GetPath(key)} {reason}");

    public void Require(string key, string advice)
    {
        if (!Has(key))
        {
            problems.Error(Line, $"{path} has no {key}; {advice}");
        }
    }

    /// <summary>Returns the path of a key for messages. Keys with unusual characters are quoted.</summary>
    public string GetPath(string key)
    {
        if (_values.TryGetValue(key, out var entry) && entry.Value.Origin is { } origin)
        {
            return origin;
        }
        var name = key.Length is > 0 and <= MaxPlainKey && key.EnumerateRunes().All(IsPlain) ? key : Quoted.From(key);
        return path.Length == 0 ? name : $"{path}.{name}";
    }

    public bool Has(string key)
    {
        _knownKeys[key] = true;
        return _values.ContainsKey(key);
    }

    /// <summary>Returns the line to report for a key: the line of its value, or of the key if the value is
    /// empty.</summary>
    public int GetLine(string key) =>
        !_values.TryGetValue(key, out var entry) ? Line
        : entry.Value.IsNull ? entry.Key.Line
        : entry.Value.Line;

    /// <summary>Parses the value of a key and reports any error. Returns the default if the key is absent.</summary>
    public T? Parse<T>(string key, Func<string, Parsed<T>> parse) =>
        Node(key) is { } node ? Parse(node, GetPath(key), parse) : default;

    /// <summary>Parses each value of a list. An empty result is always the shared empty array, because ImmutableArray
    /// compares by reference.</summary>
    public ImmutableArray<T> ParseEach<T>(string key, Func<string, Parsed<T>> parse)
        where T : class
    {
        var parsed = (List(key) ?? []).Select((node, i) => Parse(node, $"{GetPath(key)}[{i}]", parse)).OfType<T>();
        return parsed.ToList() is { Count: > 0 } all ? [.. all] : [];
    }

    private T? Parse<T>(YamlNode node, string name, Func<string, Parsed<T>> parse)
    {
        if (ReadText(node, name) is not { } text)
        {
            return default;
        }
        var parsed = parse(text);
        problems.Report(node.Line, name, parsed.Error);
        return parsed.Result;
    }

    /// <summary>Reads an http or https URL. Returns null if the key is absent or the URL is invalid.</summary>
    /// <param name="secret">Hides the value in messages, for URLs whose path may be a password.</param>
    public Uri? HttpUrl(string key, string example, bool secret = false) => Parse<Uri>(key, text => text.Contains('@')
                ? new Invalid("holds user information (an @), which is shown to people; remove it")
            : WebUrl.Parse(text) is { } url ? url
            : new Invalid(
                $"{(secret ? "" : $"{Quoted.From(text)} ")}is not an http or https URL; write one such as {example}"
            ));

    /// <param name="advice">The error text that follows an invalid value.</param>
    public int? Number(string key, int min, int max, string advice) =>
        Parse<int?>(key, text =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min
            && number <= max
                ? number
                : new Invalid($"{Quoted.From(text)} {advice}")
        );

    public TimeSpan? Duration(string key) => Parse(key, DurationText.Parse);

    /// <summary>Reads a duration that may also be 0, which disables the feature.</summary>
    public TimeSpan? DurationOrOff(string key) =>
        Parse(key, text => IsZero(text) ? TimeSpan.Zero : DurationText.Parse(text));

    public static bool IsZero(string text) => text == "0" || DurationText.ParseUnbounded(text) == TimeSpan.Zero;

    /// <summary>Ignores case, so it accepts YAML's true, True and TRUE.</summary>
    public bool? Flag(string key) =>
        Parse<bool?>(key, text =>
            bool.TryParse(text, out var flag) ? flag : new Invalid($"is {Quoted.From(text)}; write true or false")
        );

    public string? Name(string key)
    {
        if (Text(key) is not { } name)
        {
            return null;
        }
        if (ClusterReader.ValidateName(name) is { Length: > 0 } error)
        {
            Error(key, error);
            return null;
        }
        problems.Report(GetLine(key), $"{GetPath(key)} {Quoted.From(name)}", "", SecretSource.DescribeLiteral(name));
        return name;
    }

    /// <summary>Reads a string mapping whose keys the user chooses. The result is empty if the key is absent.</summary>
    /// <param name="validate">Returns the error for a name and its value, or an empty string if both are valid.</param>
    public ImmutableSortedDictionary<string, string> Map(string key, Func<string, string, string> validate)
    {
        var map = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        if (Section(key) is { } section)
        {
            foreach (var name in section.TakeKeys())
            {
                if (section.Text(name) is { } value)
                {
                    problems.Report(section.GetLine(name), section.GetPath(name), validate(name, value));
                    map[name] = value;
                }
            }
        }
        return map.ToImmutable();
    }

    /// <summary>Returns the value of a key, or null if the key is absent. A key without a value is an error.</summary>
    public YamlNode? Node(string key)
    {
        _knownKeys[key] = true;
        if (!_values.TryGetValue(key, out var entry) || entry.Value.Kind == YamlKind.Refused)
        {
            return null;
        }
        if (!entry.Value.IsNull)
        {
            return entry.Value;
        }
        Error(key, "has no value; give it one or remove the key");
        return null;
    }

    public string? Text(string key) => Node(key) is { } node ? ReadText(node, GetPath(key)) : null;

    /// <summary>Returns the items of a list, or null if the key is absent. Any other kind of value is an
    /// error.</summary>
    public IReadOnlyList<YamlNode>? List(string key)
    {
        if (Node(key) is not { } node)
        {
            return null;
        }
        if (node.Kind == YamlKind.List)
        {
            return node.Items;
        }
        Error(key, $"must be a list (lines that begin with -), not {DescribeKind(node)}");
        return null;
    }

    public ImmutableArray<string> Texts(string key) =>
        [.. (List(key) ?? []).Select((node, i) => ReadText(node, $"{GetPath(key)}[{i}]")).OfType<string>()];

    /// <summary>Returns the text of a scalar node; reports an error under <paramref name="name"/> for other
    /// nodes.</summary>
    public string? ReadText(YamlNode node, string name)
    {
        if (node.IsNull)
        {
            problems.Error(node.Line, $"{name} has no value; give it one or remove it");
        }
        else if (node.Kind == YamlKind.Text)
        {
            return node.Text;
        }
        else if (node.Kind != YamlKind.Refused)
        {
            problems.Error(node.Line, $"{name} must be a single value, not {DescribeKind(node)}");
        }
        return null;
    }

    private void Take(YamlNode key, YamlNode value, IReadOnlyDictionary<string, string>? refused)
    {
        if (key.Kind != YamlKind.Text)
        {
            if (key.Kind != YamlKind.Refused)
            {
                problems.Error(key.Line, $"a key {Parent} must be a word, not {DescribeKind(key)}");
            }
        }
        else if (refused?.GetValueOrDefault(key.Text) is { } reason)
        {
            problems.Error(key.Line, $"{GetPath(key.Text)} {reason}");
        }
        else if (!_values.TryAdd(key.Text, (key, value)))
        {
            var first = _values[key.Text].Key.Line;
            problems.Error(key.Line, $"{GetPath(key.Text)} is already set on line {first}; keep one of the two");
        }
    }

    private string Parent => path.Length == 0 ? "at the top level" : $"under {path}";

    private void ReportUnknown(bool hideUnknownKeys)
    {
        foreach (var (text, (key, _)) in _values.Where(entry => !_knownKeys.ContainsKey(entry.Key)))
        {
            var shown =
                hideUnknownKeys && WordSuggestion.Find(text, _knownKeys.Keys) is null ? "" : $" {Quoted.From(text)}";
            problems.Error(key.Line, $"unknown key{shown} {Parent}{WordSuggestion.Hint(text, [.. _knownKeys.Keys])}");
        }
    }

    private static bool IsPlain(Rune rune) =>
        Quoted.IsPrintable(rune) && !Rune.IsWhiteSpace(rune) && rune.Value is not ('"' or '\\');

    private static string DescribeKind(YamlNode node) =>
        node.Kind switch
        {
            YamlKind.List => "a list",
            YamlKind.Map => "a mapping",
            _ => node.IsNull ? "nothing" : "a single value",
        };
}
