using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

internal sealed class Language(string code, Func<string[]> readLines)
{
    public static readonly Language English = new("en", () => []);

    public static readonly Language Chinese = new("zh", () => EmbeddedFile.Read("zh.txt").Split('\n'));

    private readonly Lazy<Dictionary<string, string>> _table = new(() =>
        readLines()
            .Select(line => line.Split(" = ", 2))
            .Where(row => row.Length == 2)
            .ToDictionary(row => row[0], row => row[1], StringComparer.Ordinal)
    );

    public string Code { get; } = code;

    /// <summary>The translated format strings, by message key.</summary>
    public IReadOnlyDictionary<string, string> Table => _table.Value;

    public string GetFormat(Message message) => Table.GetValueOrDefault(message.Key, message.English);

    /// <summary>Translates a message into plain text.</summary>
    public string Format(Message message) =>
        string.Format(
            CultureInfo.InvariantCulture,
            GetFormat(message),
            [.. message.Arguments.Select(argument => argument is Message inner ? Format(inner) : argument)]
        );
}
