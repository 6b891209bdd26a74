using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads YAML that is expected to be valid, such as the built-in files. Any problem throws a
/// <see cref="FormatException"/>.</summary>
internal static class TrustedYaml
{
    /// <param name="name">The file name, for error messages.</param>
    public static YamlNode Parse(string text, string name)
    {
        var problems = new ConfigProblems(name);
        var root = YamlTree.Parse(text, problems, isRules: true);
        return root is null || problems.HasErrors
            ? throw new FormatException(string.Join('\n', problems.ToResult(null).Errors))
            : root;
    }

    extension(YamlNode map)
    {
        public YamlNode? Find(string key) => map.Entries.FirstOrDefault(entry => entry.Key.Text == key).Value;

        public YamlNode Get(string key) =>
            map.Find(key) ?? throw new FormatException($"line {map.Line}: {key} is missing");

        /// <summary>Returns the items of a list; none if the key is missing.</summary>
        public ImmutableArray<string> GetTexts(string key) =>
            [.. (map.Find(key)?.Items ?? []).Select(item => item.Text)];
    }

    extension(YamlNode text)
    {
        public TimeSpan ToDuration() =>
            DurationText.ParseUnbounded(text.Text)
            ?? throw new FormatException($"line {text.Line}: {text.Text} is not a duration");
    }
}
