namespace ClustermgrExporter.Configuration;

/// <param name="Line">The 1-based line number.</param>
/// <param name="Plain">Whether the scalar is unquoted, in which case "null" and "~" mean null.</param>
internal sealed record YamlNode(YamlKind Kind, int Line, string Text = "", bool Plain = false)
{
    public ImmutableArray<YamlNode> Items { get; init; } = [];

    /// <summary>The entries of a mapping in file order, including duplicate keys.</summary>
    public ImmutableArray<KeyValuePair<YamlNode, YamlNode>> Entries { get; init; } = [];

    /// <summary>The flag or environment variable that supplied the value, for messages; null for a node from a
    /// file.</summary>
    public string? Origin { get; init; }

    public bool IsNull => Kind == YamlKind.Text && Plain && Text is "" or "~" or "null" or "Null" or "NULL";
}
