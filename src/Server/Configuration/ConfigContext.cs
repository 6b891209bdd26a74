namespace ClustermgrExporter.Configuration;

internal sealed record ConfigContext(
    string Folder,
    IReadOnlyDictionary<string, string> Environment,
    ConfigProblems Problems
)
{
    public string MachineName { get; init; } = System.Environment.MachineName;

    /// <summary>Returns the flags that select a cluster by its name, for the commands that the exporter
    /// suggests.</summary>
    public Func<string, string>? CommandFlags { get; init; }
}
