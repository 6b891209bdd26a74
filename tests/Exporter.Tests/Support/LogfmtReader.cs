namespace ClustermgrExporter.Tests.Support;

/// <summary>Parses logfmt as log collectors do: quoted values use JSON escapes.</summary>
internal static class LogfmtReader
{
    public static (string Key, string Value)[] Read(string line)
    {
        var fields = Regex.Matches(line, @"\G(?<key>[^ =""]+)=(?<value>""(?:[^""\\]|\\.)*""|[^ ""]*)( |$)");
        if (fields.Sum(field => field.Length) != line.Length)
        {
            throw new FormatException(line);
        }
        return [.. fields.Select(field => (field.Groups["key"].Value, ValueOf(field.Groups["value"].Value)))];
    }

    // A JSON reader would reject an unpaired surrogate, which a log line may contain.
    private static string ValueOf(string value) =>
        value.StartsWith('"') ? Regex.Replace(value[1..^1], @"\\(u(?<hex>[0-9A-F]{4})|(?<one>.))", match => match
                    .Groups["hex"]
                    .Success
                    ? ((char)Convert.ToInt32(match.Groups["hex"].Value, 16)).ToString()
                    : match.Groups["one"].Value switch
                    {
                        "n" => "\n",
                        "r" => "\r",
                        "t" => "\t",
                        "f" => "\f",
                        var other => other,
                    }) : value;
}
