using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Hosting;

public sealed class ClustermgrExporterOptions
{
    /// <summary>Path of a configuration file (see exporter.example.yaml); null to use <see cref="Members"/>.</summary>
    public string? ConfigurationFile { get; set; }

    /// <summary>The URLs (scheme://host:port) of the members of one cluster. With a single URL the exporter runs as a
    /// sidecar and discovers the other members, as with --clustermgr.url. A single-member cluster needs a configuration
    /// file.</summary>
    public IList<string> Members { get; } = [];

    /// <summary>The value of the "cluster" label when <see cref="Members"/> is used.</summary>
    public string Cluster { get; set; } = "clustermgr";

    /// <summary>The URL path of the metrics endpoint. It must begin with a slash.</summary>
    public string TelemetryPath { get; set; } = Configuration.TelemetryPath.Default;

    /// <summary>The logger for state changes. Default: Serilog's global logger if set, else the host's
    /// logging.</summary>
    public ILogger Logger
    {
        get => OwnLogger ?? Log.Logger;
        set => OwnLogger = value;
    }

    /// <summary>The URL at which browsers and Prometheus reach the status page. It is used for links in alerts and for
    /// the targets of /sd.</summary>
    public Uri? ExternalUrl { get; set; }

    /// <summary>The Serilog logger to use; null to use the logging of the host application.</summary>
    internal ILogger? OwnLogger
    {
        get => field ?? (Log.Logger == Serilog.Core.Logger.None ? null : Log.Logger);
        private set;
    }

    /// <summary>Validates the options and loads the configuration with the standalone program's loaders.</summary>
    internal ConfigResult Load()
    {
        List<string> errors = [];
        if (ConfigurationFile is null && Members.Count == 0)
        {
            errors.Add("no cluster is named; set ConfigurationFile, or add the members of one cluster to Members");
        }
        if (ConfigurationFile is not null && Members.Count > 0)
        {
            errors.Add("ConfigurationFile and Members are both set; keep the file, or the members of a single cluster");
        }
        if (Configuration.TelemetryPath.Validate(TelemetryPath) is { Length: > 0 } objection)
        {
            errors.Add($"TelemetryPath {objection}");
        }
        if (ExternalUrl is { } url && WebUrl.ParsePlain(url.OriginalString) is null)
        {
            errors.Add("ExternalUrl is not an http or https URL without query and login");
        }
        var loaded =
            ConfigurationFile is { } file ? CustomRules.Check(ConfigLoader.Load(file, ProcessEnvironment.Read()))
            : Members.Count > 0 ? MembersSource().Load(ProcessEnvironment.Read())
            : new ConfigResult(null, [], []);
        return errors.Count == 0 ? loaded : loaded with { Config = null, Errors = [.. errors.Union(loaded.Errors)] };
    }

    private UrlSource MembersSource() =>
        new([.. Members.Select(member => Setting(member, nameof(Members)))], Environment.MachineName)
        {
            Settings = new() { ["cluster"] = Setting(Cluster, nameof(Cluster)) },
        };

    private static FlagValue Setting(string text, string name) => new(text, name, ByFlag: true);
}
