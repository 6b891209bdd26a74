namespace Clustermgr.Configuration;

/// <summary>Wraps a secret so that logs, error texts and debuggers do not show it by accident.</summary>
public sealed class Secret(string value)
{
    /// <summary>The file that holds the secret; null if it came from an environment variable.</summary>
    public string? File { get; init; }

    public string Reveal() => value;

    public override string ToString() => "(secret)";
}
