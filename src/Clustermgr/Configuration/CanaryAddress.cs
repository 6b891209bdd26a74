namespace Clustermgr.Configuration;

/// <param name="Url">The address that clients use, rather than a single instance that may be restarted.</param>
public sealed record CanaryAddress(Uri Url)
{
    /// <summary>The value of the "access" label.</summary>
    public string Name { get; } = Url.Authority;
}
