using ClustermgrExporter.Logging;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>The flags of serve, and their validation.</summary>
internal sealed class ServeFlags
{
    private readonly bool _isDemo;

    private readonly ShardFlags _shards = new();

    private readonly WebFlags _web = new();

    private readonly WordOption _logLevel = Flag.Word(
        "--log.level=LEVEL",
        "Log level: debug, info, warn or error (default: info).",
        ["debug", "info", "warn", "error"]
    );

    private readonly WordOption _logFormat = Flag.Word(
        "--log.format=FORMAT",
        "Log format: logfmt or json (default: logfmt).",
        ["logfmt", "json"]
    );

    private readonly Option<string> _storage = Flag.Text(
        "--storage.path=DIR",
        "Directory that keeps alerts, incidents and the peers of a sidecar across restarts, or none "
            + $"(default: {StoragePathCheck.Default} if it is this user's, and no other exporter uses it)."
    );

    private readonly Option<bool> _check = new("--config.check")
    {
        Description =
            "Check the configuration and exit: 0 valid, 1 invalid file, 2 invalid flag. Example: "
            + "--config.file=exporter.yaml --config.check",
    };

    /// <param name="isDemo">True if the clusters are simulated: flags that select clusters are hidden and
    /// rejected.</param>
    /// <param name="ofSite">True for rehearse, which still accepts --config.file and --rules.file.</param>
    public ServeFlags(bool isDemo = false, bool ofSite = false)
    {
        _isDemo = isDemo;
        Source = new SourceFlags(hidden: isDemo, ofSite: ofSite);
        _check.Hidden = isDemo;
        foreach (var option in _shards.All)
        {
            option.Hidden = isDemo;
        }
        All = [.. Source.All, .. _shards.All, .. _web.All, _storage, _logLevel, _logFormat, _check];
    }

    public SourceFlags Source { get; }

    public ImmutableArray<Option> All { get; }

    /// <summary>Reads the options. The result is unusable if an error was added.</summary>
    public ServeOptions Read(FlagValues values)
    {
        var source = _isDemo ? null : Source.Read(values);
        if (_isDemo)
        {
            // Reject cluster flags on the command line only: environment variables may be meant for other commands.
            var refused = All.Where(option =>
                option.Hidden && (option == _check ? values.IsSet(_check) : values.IsGiven(option))
            );
            values.Errors.AddRange(
                refused.Select(option => $"{option.Name} cannot be used here: the clusters are simulated")
            );
        }
        else if (source is null && values.Errors.Count == 0)
        {
            values.Errors.Add(NoSource);
        }
        var shard = _isDemo ? null : _shards.Read(values, source);
        var options = new ServeOptions(
            source is null ? null : source with { Shard = shard },
            _web.Read(values) with
            {
                StoragePath = values.Read<string>(_storage, StoragePathCheck.Parse),
                DefaultStoragePath = _isDemo || values.Text(_storage) is not null ? null : StoragePathCheck.Default,
            },
            LogLevel(values),
            values.Word(_logFormat) == "json" ? LogFormat.Json : LogFormat.Logfmt,
            values.IsSet(_check)
        );
        values.Warnings.AddRange(EnvironmentNames.FindUnknown(values));
        return options;
    }

    /// <summary>Returns the given flags that apply only when serving. --web.external-url is excluded, because it also
    /// sets the links in alerts.</summary>
    public IEnumerable<string> GetServingFlags(FlagValues values) =>
        ((Option[])[.. _web.All.Where(option => option.Name != "--web.external-url"), _storage, _logLevel, _logFormat])
            .Where(values.IsGiven)
            .Select(option => option.Name);

    private const string NoSource =
        "no cluster is named; give --config.file=exporter.yaml for many clusters, "
        + "--clustermgr.url=http://127.0.0.1:9998 for a sidecar, "
        + "or run clustermgr-exporter demo to try it without a cluster";

    private LogEventLevel LogLevel(FlagValues values) =>
        values.Word(_logLevel) switch
        {
            "debug" => LogEventLevel.Debug,
            "warn" => LogEventLevel.Warning,
            "error" => LogEventLevel.Error,
            _ => LogEventLevel.Information,
        };
}
