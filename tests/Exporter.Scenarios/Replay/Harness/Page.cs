namespace ClustermgrExporter.Scenarios.Replay;

/// <summary>The text of /metrics at one time, given in seconds since the start of the recording.</summary>
internal sealed record Page(double At, string Text)
{
    /// <summary>The sample values, keyed by name{labels} as written in /metrics.</summary>
    public ImmutableDictionary<string, string> Samples { get; } =
        Text.Split('\n')
            .Where(line => line.Length > 0 && line[0] != '#')
            .ToImmutableDictionary(line => line[..line.LastIndexOf(' ')], line => line[(line.LastIndexOf(' ') + 1)..]);

    public string? this[string series] => Samples.GetValueOrDefault(series);

    public string? Of(string name, string? member = null) =>
        this[member is null ? $"{name}{{cluster=\"prod\"}}" : $"{name}{{cluster=\"prod\",member=\"{member}\"}}"];
}
