using Clustermgr.Configuration;

namespace Clustermgr.Sources;

/// <summary>The settings that the analysis needs. Data is stale after StaleAfter of its read intervals.</summary>
public sealed record AnalysisSettings : PollSettings
{
    public AnalysisSettings(PollSettings polls)
        : base(polls) { }

    public ExporterRole Role { get; init; } = new CentralExporter();

    /// <summary>The analysis reads only the thresholds of tickets from this.</summary>
    public RuleSettings Rules { get; init; } = RuleSettings.Default;

    public string UnfoundMembers { get; init; } = "";

    /// <summary>Whether the members have the DNS names of Kubernetes pods.</summary>
    public bool RunsInPods { get; init; }

    /// <summary>Whether requests go through the proxy of proxy_url, which hides why a member fails.</summary>
    public bool UsesHttpProxy { get; init; }

    public string CommandFlags { get; init; } = "";

    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
}
