using Clustermgr.Admin;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Discovery;

namespace ClustermgrExporter.Commands;

/// <summary>The flags that select a command's clusters: the configuration flags of serve, plus --cluster.</summary>
/// <param name="mustBeNamed">True for write commands, which must not pick a cluster from the default file
/// implicitly.</param>
/// <param name="takesSeveral">True if --cluster may be repeated; otherwise the last value wins.</param>
internal sealed class ClusterFlags(bool mustBeNamed = false, bool takesSeveral = false)
{
    private const int MaxNames = 20;

    private const string NoSource =
        $"no cluster is configured; give --config.file=FILE unless the file is {SourceFlags.DefaultFile}, "
        + "or --clustermgr.url=http://10.0.0.1:9998 for each member of one cluster";

    private readonly SourceFlags _source = new(isOneOff: true);

    private readonly Option<string> _cluster = Flag.Text(
        "--cluster=NAME",
        $"Name of one cluster{(takesSeveral ? "; may be repeated (default: all clusters)" : " (default: the only one)")}."
    );

    public ImmutableArray<Option> All => [.. _source.All, _cluster];

    public bool AreGiven(FlagValues values) => All.Any(values.IsGiven);

    public bool HasSource(FlagValues all)
    {
        var values = new FlagValues(all.Parse, all.Environment, all.MachineName);
        return _source.Read(values) is not null || values.Errors.Count > 0;
    }

    public ImmutableArray<string> GetNames(FlagValues values) =>
        [.. values.Repeated(_cluster).Select(name => name.Text)];

    public ConfigResult LoadOne(FlagValues values)
    {
        var loaded = Load(values);
        if (loaded.Config is { Clusters: { Length: > 1 } several })
        {
            values.Errors.Add($"{several.Length} clusters are configured; choose one: {List(several, "--cluster=")}");
        }
        return loaded;
    }

    /// <summary>Loads the configuration, reduced to the selected clusters. Adds its errors and warnings to the flag
    /// values.</summary>
    public ConfigResult Load(FlagValues all)
    {
        var values = new FlagValues(all.Parse, all.Environment, all.MachineName);
        var source = _source.Read(values);
        if (
            values.Errors.Count == 0
            && (source is null || (mustBeNamed && source.IsDefault && values.Text(_cluster) is null))
        )
        {
            values.Errors.Add(
                source is null ? NoSource : $"name the cluster to change: {_cluster.Name}=NAME, from {source.File}"
            );
        }
        values.Warnings.AddRange(EnvironmentNames.FindUnknown(values));
        var loaded =
            source is null || values.Errors.Count > 0
                ? new ConfigResult(null, [], [])
                : source.Load(values.Environment);
        values.Errors.AddRange(loaded.Errors);
        values.Warnings.AddRange(loaded.Warnings.Except(loaded.PollingWarnings));
        if (loaded.Errors.Length > 0)
        {
            values.Errors.Add($"{source!.Name} cannot be used; no request was sent");
        }
        if (loaded.Config is { Clusters.IsEmpty: true })
        {
            values.Errors.Add($"no cluster is configured: {source!.Name} has none yet");
        }
        var chosen = loaded.Config is { Clusters.IsEmpty: false } config ? SelectClusters(config, values) : null;
        all.Errors.AddRange(values.Errors);
        all.Warnings.AddRange(values.Warnings);
        return new ConfigResult(chosen, [.. values.Errors], [.. values.Warnings])
        {
            AllClusters = loaded.Config,
            Origin = source?.Origin ?? "",
            File = source?.File,
            Alerting = loaded.Alerting,
        };
    }

    /// <summary>Resolves DNS names to members and warns about names without an address. Returns null after printing an
    /// error.</summary>
    /// <param name="strict">True to fail if a member also belongs to another cluster, as is required before a
    /// write.</param>
    public static async Task<ExporterConfig?> ResolveAsync(
        ConfigResult loaded,
        AdminSession session,
        bool strict,
        CancellationToken ct
    )
    {
        if (loaded.Config is not { } config || config.Clusters.All(cluster => !cluster.DnsNames.Any()))
        {
            return loaded.Config;
        }
        var failures = new List<string>();
        var conflicts = new List<MemberConflict>();
        var lookup = new DnsLookup(ResolverSettings.ReadSystem, new NameResolver().ResolveAsync);
        var resolved = await MemberExpansion.ResolveAsync(
            loaded.AllClusters ?? config,
            lookup,
            failures,
            conflicts,
            ct
        );
        var names = config.Clusters.Select(cluster => cluster.Name).ToHashSet(StringComparer.Ordinal);
        var messages = conflicts
            .Where(conflict => names.Contains(conflict.Cluster))
            .Select(conflict => conflict.Sentence)
            .ToList();
        session.Fail(failures.Concat(strict ? [] : messages).Select(warning => $"warning: {warning}"));
        if (strict && messages.Count > 0)
        {
            session.Fail(messages);
            return null;
        }
        return config with { Clusters = [.. resolved.Clusters.Where(cluster => names.Contains(cluster.Name))] };
    }

    private ExporterConfig? SelectClusters(ExporterConfig config, FlagValues values)
    {
        var named = values.Repeated(_cluster).ToList();
        var wanted = takesSeveral ? named : [.. named.TakeLast(1)];
        var unknown = wanted.Where(name => config.Clusters.All(cluster => cluster.Name != name.Text)).ToList();
        values.Errors.AddRange(
            unknown.Select(name =>
                $"{name.Origin} {Quoted.From(name.Text)} is not a configured cluster"
                + WordSuggestion.Hint(
                    name.Text,
                    config.Clusters.Select(cluster => cluster.Name),
                    $"known: {List(config.Clusters)}"
                )
            )
        );
        return unknown.Count > 0 ? null
            : wanted.Count == 0 ? config
            : config with
            {
                Clusters = [.. config.Clusters.Where(cluster => wanted.Any(name => name.Text == cluster.Name))],
            };
    }

    public static string List(ImmutableArray<ClusterConfig> clusters, string prefix = "") =>
        string.Join(", ", clusters.Take(MaxNames).Select(cluster => prefix + cluster.Name))
        + (clusters.Length > MaxNames ? $" and {clusters.Length - MaxNames} more" : "");
}
