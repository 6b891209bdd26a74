using Clustermgr.Sources.Services;

namespace Clustermgr.Sources.Canary;

/// <param name="Access">The access service's host:port.</param>
/// <param name="CodeMode">Null while the cluster's code modes are unknown; the access service then chooses.</param>
public sealed record CanaryTries(string Access, CodeMode? CodeMode)
{
    public CanaryHistory Put { get; init; } = new();

    public CanaryHistory Get { get; init; } = new();

    /// <summary>The code mode that the access service assigns instead of this one; null if it supports this
    /// one.</summary>
    public CodeMode? Substitute { get; init; }

    /// <summary>The display name, such as "access.example.com:9500 with EC6P6".</summary>
    public string Name => CodeMode is null ? Access : $"{Access} with {CodeMode.Name}";
}
