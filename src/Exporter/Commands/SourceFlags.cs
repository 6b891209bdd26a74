using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands;

/// <summary>The flags that define the clusters to poll: either a configuration file, or member URLs with their
/// settings.</summary>
internal sealed class SourceFlags
{
    public const string DefaultFile = "/etc/clustermgr-exporter/exporter.yaml";

    private readonly Option<string> _configFile = Flag.Text(
        "--config.file=FILE",
        $"YAML file with all clusters (default: {DefaultFile}, if it exists)."
    );

    private readonly Option<string> _rules = Flag.Text(
        "--rules.file=FILE",
        "Rules file that your Prometheus loads. The exporter evaluates the same rules for its web pages and for "
            + "the alerts that it sends (default: the built-in rules)."
    );

    private readonly Option<string[]> _url = Flag.Texts(
        "--clustermgr.url=URL",
        "URL of a member to poll, instead of --config.file. Repeat it for every member of the cluster; a sidecar "
            + "only needs its own member. Example: --clustermgr.url=http://127.0.0.1:9998"
    );

    /// <summary>The flags that accompany --clustermgr.url, each with the equivalent key of the configuration
    /// file.</summary>
    private readonly ImmutableArray<(string Key, Option Flag)> _settings =
    [
        Setting(
            "cluster",
            "NAME",
            $"The name of the cluster that --clustermgr.url belongs to (default: {UrlSource.DefaultCluster})",
            "prod-z0"
        ),
        Setting(
            "member",
            "NAME",
            "The value of the member label, if --clustermgr.url is given exactly once (default: host:port; a "
                + "loopback host is replaced by the name of this machine)",
            "node-1:9998"
        ),
        Setting(
            "discover_peers",
            "BOOL",
            "Whether a sidecar finds and polls the other members (default: true)",
            "false"
        ),
        Setting("auth.secret_file", "FILE", "File with the auth secret of clustermgr", "/run/secrets/clustermgr"),
        Setting(
            "auth.secret_env",
            "VARIABLE",
            "Name of the environment variable that holds the auth secret",
            "CM_SECRET"
        ),
        Setting("poll_interval", "DURATION", "Interval between two polls of /stat (default: 5s)", "15s"),
        Setting("timeout", "DURATION", "Deadline of one request (default: 3s)", "2s"),
        Setting("tls.ca_file", "FILE", "PEM file with trusted certificates", "ca.pem"),
        Setting("tls.cert_file", "FILE", "PEM file with the client certificate", "client.pem"),
        Setting("tls.key_file", "FILE", "PEM file with the client certificate's key", "client.key"),
        Setting(
            "tls.server_name",
            "NAME",
            "Name that the certificate must have, if not the host of the URL",
            "clustermgr.internal"
        ),
        ("tls.insecure_skip_verify", Flag.Switch("--clustermgr.tls.insecure-skip-verify", "Accept any certificate")),
        (
            "access",
            Flag.Text(
                "--clustermgr.access=URLS",
                "The access services, separated by commas, whose counters show the errors of clients. Example: "
                    + "--clustermgr.access=dns+http://access.blobstore:9500"
            )
        ),
    ];

    // This flag exists only to be rejected. As an unknown flag, it would be echoed in the error with the secret.
    private readonly Option<string> _secret = new("--clustermgr.auth.secret")
    {
        Hidden = true,
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly bool _isOneOff;

    /// <param name="hidden">True for demo, which defines the flags only to reject them.</param>
    /// <param name="isOneOff">True for one-off commands, which accept but hide the flags for continuous
    /// polling.</param>
    /// <param name="ofSite">True for rehearse, which uses the file's alerting settings but not its clusters.</param>
    public SourceFlags(bool hidden = false, bool isOneOff = false, bool ofSite = false)
    {
        _isOneOff = isOneOff;
        All = [_configFile, _rules, _url, .. _settings.Select(setting => setting.Flag), _secret];
        foreach (var option in All)
        {
            option.Hidden |=
                hidden || (isOneOff && option.Name is "--clustermgr.poll-interval" or "--clustermgr.discover-peers");
        }
        if (ofSite)
        {
            _configFile.Hidden = _rules.Hidden = false;
            _configFile.Description =
                "Configuration of your exporter: the alerts have its rules, severities, labels and links, and Alertmanager is "
                + "called with its login (default: as shipped).";
        }
    }

    public ImmutableArray<Option> All { get; }

    /// <summary>Returns --config.file and --rules.file from the command line only: environment variables may be meant
    /// for other commands.</summary>
    public (FlagValue? Config, FlagValue? Rules) GetSiteFiles(FlagValues values) =>
        (values.Given(_configFile), values.Given(_rules));

    /// <summary>Returns null if no source is given, or if the flags conflict.</summary>
    /// <param name="defaultFile">The file to use if it exists and no other source is given.</param>
    public ConfigSource? Read(FlagValues values, string defaultFile = DefaultFile)
    {
        if (values.Text(_secret) is { } secret)
        {
            values.Errors.Add(
                $"{secret.Origin} is refused: other users can read it in the process list; "
                    + $"name a file by --clustermgr.auth.secret-file or a variable by --clustermgr.auth.secret-env"
            );
        }
        var file = values.Text(_configFile);
        if (file is not null && string.IsNullOrWhiteSpace(file.Text))
        {
            values.Errors.Add($"{file.Origin} is empty; name a YAML file, such as --config.file=exporter.yaml");
        }
        var urls = values.Texts(_url);
        if (file is not null && urls.Length > 0)
        {
            if (file.ByFlag == urls[0].ByFlag)
            {
                values.Errors.Add(
                    $"{file.Origin} and {urls[0].Origin} are both given; "
                        + "keep the file, or the URLs for a single cluster"
                );
                return null;
            }
            var (wins, ignored) = file.ByFlag ? (file, urls[0]) : (urls[0], file);
            values.Warnings.Add($"{ignored.Origin} is ignored: the flag {wins.Origin} wins");
            urls = file.ByFlag ? [] : urls;
            file = file.ByFlag ? file : null;
        }

        var source = new UrlSource(urls, values.MachineName) { Settings = Settings(values) };
        var rules = values.Text(_rules);

        if (urls.Length > 0)
        {
            if (!_isOneOff && File.Exists(defaultFile))
            {
                values.Warnings.Add(
                    $"{defaultFile} is ignored, since {urls[0].Origin} is given; remove that to use the file"
                );
            }
            return new ConfigSource(null, source) { Rules = rules, Origin = urls[0].Origin };
        }
        foreach (var (key, stray) in source.Settings)
        {
            // A stray flag is an error. A stray variable is only a warning, because it may be set for a whole host or
            // image.
            var text =
                $"{stray.Origin} requires --clustermgr.url; in a file, use the corresponding key"
                + (key == "member" ? ": beside: { name, url }" : "");
            (stray.ByFlag ? values.Errors : values.Warnings).Add(stray.ByFlag ? text : $"{text}; it is ignored");
        }
        return file is not null
                ? new ConfigSource(file.Text, null) { Rules = rules, Origin = $"{file.Text} ({file.Origin})" }
            : File.Exists(defaultFile) || IsAccessDenied(defaultFile)
                ? new ConfigSource(defaultFile, null)
                {
                    Rules = rules,
                    Origin = defaultFile,
                    IsDefault = true,
                }
            : null;
    }

    /// <summary>Returns the --clustermgr.* settings that are given, by their keys in the configuration file.</summary>
    private OrderedDictionary<string, FlagValue> Settings(FlagValues values)
    {
        var given = new OrderedDictionary<string, FlagValue>();
        foreach (var (key, option) in _settings)
        {
            if ((option is Option<bool> flag ? values.Switch(flag) : values.Text((Option<string>)option)) is { } value)
            {
                given[key] = value;
            }
        }
        return given;
    }

    /// <summary>Whether opening the file is denied. File.Exists returns false if the directory is not
    /// accessible.</summary>
    private static bool IsAccessDenied(string file)
    {
        try
        {
            File.OpenHandle(file).Dispose();
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e is UnauthorizedAccessException;
        }
    }

    private static (string, Option) Setting(string key, string value, string description, string example)
    {
        var name = $"--clustermgr.{key.Replace('_', '-')}";
        return (key, Flag.Text($"{name}={value}", $"{description}. Example: {name}={example}"));
    }
}
