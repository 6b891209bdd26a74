using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

/// <summary>The result of reading a configuration. Errors and warnings are ready to print, in file order.</summary>
internal sealed record ConfigResult(
    ExporterConfig? Config,
    ImmutableArray<string> Errors,
    ImmutableArray<string> Warnings
)
{
    /// <summary>The subset of <see cref="Warnings"/> that applies only to continuous polling, not to one-off
    /// commands.</summary>
    public ImmutableArray<string> PollingWarnings { get; init; } = [];

    /// <summary>Why built-in alerts of the rules file cannot be evaluated; empty if they can. The exporter still
    /// starts, because Prometheus needs its metrics.</summary>
    public string RulesFailure { get; init; } = "";

    public AlertingConfig? Alerting { get; init; }

    /// <summary>The configuration before it was narrowed to some clusters, used to find which cluster a member belongs
    /// to. Null if <see cref="Config"/> has all clusters.</summary>
    public ExporterConfig? AllClusters { get; init; }

    /// <summary>Where the member addresses came from, for messages: the file, and the flag or variable that named
    /// it.</summary>
    public string Origin { get; init; } = "";

    /// <summary>The path of the configuration file; null if flags define the cluster.</summary>
    public string? File { get; init; }

    /// <summary>Loads the same settings again, rereading secret and certificate files.</summary>
    public Func<ConfigResult>? Reload { get; init; }
}
