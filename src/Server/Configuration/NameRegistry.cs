namespace ClustermgrExporter.Configuration;

/// <summary>Detects duplicate cluster names and member addresses across all files of a configuration.</summary>
internal sealed class NameRegistry
{
    private readonly Dictionary<(string Kind, string Name), ConfigPosition> _first = [];

    /// <summary>Registers a name. Returns null if the name is new, or else the position of its first use.</summary>
    /// <param name="kind">The namespace of the name, such as "cluster" or "member".</param>
    public string? TryClaim(string kind, string name, ConfigPosition position)
    {
        if (_first.TryAdd((kind, name), position))
        {
            return null;
        }
        var (file, path, line) = _first[(kind, name)];
        return line == 0 ? "given"
            : file == position.File ? $"{path} (line {line})"
            : $"{path} ({file}:{line})";
    }
}
