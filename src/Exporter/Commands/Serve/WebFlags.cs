using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>The flags that say where and how the exporter listens, and their validation.</summary>
internal sealed class WebFlags
{
    private const int MaxConnections = 65536;

    private readonly Option<string[]> _listen = Flag.Texts(
        "--web.listen-address=ADDRESS",
        $"Address to listen on (default: {ListenAddress.Default}, all interfaces); may be repeated, or be "
            + "a unix socket, such as unix:/run/clustermgr-exporter/http.sock. Example: "
            + "--web.listen-address=127.0.0.1:19998"
    );

    private readonly Option<string> _externalUrl = Flag.Text(
        "--web.external-url=URL",
        "URL at which others reach this exporter, for example through a proxy. Example: "
            + "--web.external-url=https://monitoring.example.com/clustermgr/"
    );

    private readonly Option<string> _routePrefix = Flag.Text(
        "--web.route-prefix=PATH",
        "Prefix of all paths (default: the path of the external URL); set it to / if the proxy strips the "
            + "prefix. Example: --web.route-prefix=/clustermgr"
    );

    private readonly Option<string[]> _peers = Flag.Texts(
        "--web.peers=URL",
        "URL of an exporter that polls other clusters; the status page links to it. May be repeated. Example: "
            + "--web.peers=https://shard-1.example.com/"
    );

    private readonly Option<string> _shardUrl = Flag.Text(
        "--web.shard-url=URL",
        "URL template for the shards, where {shard} is the shard's number. With it, you can open the "
            + "status page of any cluster on any shard. Example: "
            + "--web.shard-url=http://exporter-{shard}:19998/"
    );

    private readonly Option<bool> _lifecycle = Flag.Switch(
        "--web.enable-lifecycle",
        "Allow reloads by POST /-/reload, and test pages from other hosts"
    );

    private readonly Option<string> _maxConnections = Flag.Text(
        "--web.max-connections=N",
        "Maximum number of connections to this server, 1 to 65536. At the limit, the oldest connection "
            + "is closed once its request ends (default: derived from ulimit -n, at most 1024). Example: "
            + "--web.max-connections=512"
    );

    private readonly Option<bool> _systemdSocket = Flag.Switch(
        "--web.systemd-socket",
        "Listen on the sockets that systemd passes (LISTEN_FDS)"
    );

    private readonly Option<string> _telemetryPath = Flag.Text(
        "--web.telemetry-path=PATH",
        $"Path of the metrics (default: {TelemetryPath.Default}). Example: "
            + "--web.telemetry-path=/clustermgr/metrics"
    );

    private readonly Option<string> _webConfig = Flag.Text(
        "--web.config.file=FILE",
        "Web configuration with TLS, passwords, headers and a rate limit, in the format of Prometheus' "
            + "exporter-toolkit; reloaded when it changes. Example: "
            + "--web.config.file=/etc/clustermgr-exporter/web.yaml"
    );

    private readonly Option<bool> _openHealth = Flag.Switch(
        "--web.health-without-auth",
        "Answer /-/healthy and /-/ready without a password, for load balancers"
    );

    public ImmutableArray<Option> All =>
        [
            _listen,
            _systemdSocket,
            _telemetryPath,
            _webConfig,
            _openHealth,
            _externalUrl,
            _routePrefix,
            _peers,
            _shardUrl,
            _lifecycle,
            _maxConnections,
        ];

    /// <summary>Reads the options. The result is unusable if an error was added.</summary>
    public ServerOptions Read(FlagValues values)
    {
        var external = values.Read<Uri>(_externalUrl, ParseExternalUrl);
        var passed = values.IsSet(_systemdSocket) ? SystemdSockets(values) : [];
        return new ServerOptions(
            passed.IsEmpty ? Listen(values) : passed,
            values.Read<string>(_telemetryPath, ParsePath) ?? TelemetryPath.Default,
            values.Read<string>(_webConfig, ParseFile),
            values.IsSet(_openHealth)
        )
        {
            ExternalUrl = external,
            RoutePrefix = values.Read<string>(_routePrefix, ParsePrefix) ?? external?.AbsolutePath.TrimEnd('/') ?? "",
            PeerUrls = values.ReadAll<Uri>(_peers, ParsePeer),
            ShardUrl = values.Read<string>(_shardUrl, ParseShardUrl),
            EnableLifecycle = values.IsSet(_lifecycle),
            MaxConnections = values.Number(_maxConnections, 1, MaxConnections),
        };
    }

    /// <summary>Returns the sockets from systemd socket activation. As in sd_listen_fds, they start at descriptor 3 and
    /// count only if LISTEN_PID is this process.</summary>
    private ImmutableArray<ListenAddress> SystemdSockets(FlagValues values)
    {
        const int First = 3;
        if (!values.Texts(_listen).IsEmpty)
        {
            values.Errors.Add($"{_systemdSocket.Name} and {_listen.Name} are both given; keep one");
        }
        if (
            values.Environment.GetValueOrDefault("LISTEN_PID") == $"{Environment.ProcessId}"
            && int.TryParse(values.Environment.GetValueOrDefault("LISTEN_FDS"), out var count)
            && count is > 0 and < 1000
        )
        {
            return [.. Enumerable.Range(First, count).Select(ListenAddress.FromDescriptor)];
        }
        values.Errors.Add(
            $"{_systemdSocket.Name} is given and systemd has passed no socket; start it by a .socket unit, or give "
                + $"{_listen.Name}"
        );
        return [];
    }

    private ImmutableArray<ListenAddress> Listen(FlagValues values)
    {
        var given = values.Texts(_listen);
        if (given.IsEmpty)
        {
            given = [new FlagValue(ListenAddress.Default, _listen.Name, ByFlag: true)];
        }
        var addresses = ImmutableArray.CreateBuilder<ListenAddress>();
        foreach (var value in given)
        {
            if (values.Read(value, text => ListenAddress.Parse(text, Dns.GetHostAddresses)) is not { } address)
            {
                continue;
            }
            if (addresses.Any(other => other.ToString() == address.ToString() && address.Port != 0))
            {
                values.Errors.Add($"{value.Origin} {Quoted.From(value.Text)} is given twice; remove one of the two");
            }
            else
            {
                addresses.Add(address);
            }
        }
        return addresses.ToImmutable();
    }

    private static Parsed<Uri> ParseExternalUrl(string text) =>
        ParsePage(text, "https://monitoring.example.com/clustermgr/")
            .Then<Uri>(url =>
                ParsePrefix(url.AbsolutePath) is Invalid(var why)
                    ? new Invalid($"{Quoted.From(text)}: its path {why}")
                    : url
            );

    /// <summary>Parses a peer exporter's URL, and ensures a trailing slash so that paths can be appended.</summary>
    private static Parsed<Uri> ParsePeer(string text) =>
        ParsePage(text, "https://shard-1.example.com/").Then<Uri>(url => new Uri(url.AbsoluteUri.TrimEnd('/') + "/"));

    private static Parsed<Uri> ParsePage(string text, string example) =>
        WebUrl.ParsePlain(text) is { } url
            ? url
            : new Invalid(
                $"{Quoted.From(text)} is not an http or https URL without query and login; write one such as {example}"
            );

    private static Parsed<string> ParsePrefix(string text) =>
        text.TrimEnd('/') is { Length: > 0 } path ? ParsePath(path) : "";

    private static Parsed<string> ParsePath(string text) =>
        TelemetryPath.Validate(text) is { Length: > 0 } reason ? new Invalid(reason) : text;

    private static Parsed<string> ParseFile(string text) =>
        string.IsNullOrWhiteSpace(text)
            ? new Invalid("is empty; name a YAML file, such as --web.config.file=web.yaml")
            : text;

    private static Parsed<string> ParseShardUrl(string text) =>
        text.Replace(ShardForwarder.Placeholder, "0", StringComparison.Ordinal) is var first
        && first != text
        && WebUrl.ParsePlain(first) is not null
            ? text
            : new Invalid("is not a URL with {shard}; write one such as http://exporter-{shard}:19998/");
}
