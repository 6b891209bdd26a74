using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Polling;

namespace ClustermgrExporter.Commands;

/// <summary>The source of the configuration: either a file or member URLs. Each load reads the files again, so that a
/// changed file or secret takes effect.</summary>
internal sealed record ConfigSource(string? File, UrlSource? Urls)
{
    public string Origin { get; init; } = "";

    /// <summary>True if <see cref="SourceFlags.DefaultFile"/> is used because no source was given.</summary>
    public bool IsDefault { get; init; }

    /// <summary>The shard of the clusters that this exporter polls; null to poll all clusters.</summary>
    public Shard? Shard { get; init; }

    /// <summary>The value of --rules.file, which overrides the rules file in the configuration.</summary>
    public FlagValue? Rules { get; init; }

    /// <summary>Where commands on this machine reach the serving exporter; null in other commands.</summary>
    public string? Exporter { get; init; }

    public string Name => File ?? "the command line";

    public ConfigResult Load(IReadOnlyDictionary<string, string> environment)
    {
        var loaded = File is not null ? ConfigLoader.Load(File, environment) : Urls!.Load(environment);
        loaded = CustomRules.Check(Rules is { } rules ? RulesReader.Override(loaded, rules) : loaded);
        return NameExporter(Shard?.SelectClusters(loaded) ?? loaded);
    }

    /// <summary>Makes printed commands ask this exporter, which knows more than a one-off check.</summary>
    private ConfigResult NameExporter(ConfigResult loaded) =>
        Exporter is null
            ? loaded
            : loaded with
            {
                Config = loaded.Config is not { } config
                    ? null
                    : config with
                    {
                        Clusters =
                        [
                            .. config.Clusters.Select(cluster =>
                                cluster with
                                {
                                    CommandFlags =
                                        $"{cluster.CommandFlags} {ExporterFlags.Name}={ShellText.Quote(Exporter)}",
                                }
                            ),
                        ],
                    },
                Reload = loaded.Reload is { } reload ? () => NameExporter(reload()) : null,
            };
}
