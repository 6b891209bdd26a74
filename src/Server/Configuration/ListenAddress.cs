using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>A place to listen on: a host and port, a Unix socket, or a socket from systemd.</summary>
/// <param name="EndPoints">The TCP endpoints; empty for all IPv4 and IPv6 addresses.</param>
/// <param name="Port">The TCP port; 0 for any free port.</param>
internal sealed record ListenAddress(ImmutableArray<IPEndPoint> EndPoints, int Port)
{
    public const string Default = ":19998";

    private const string Unix = "unix:";

    /// <summary>The Linux limit on the length of a Unix socket path.</summary>
    private const int MaxSocketPathBytes = 107;

    public string? SocketPath { get; init; }

    /// <summary>The file descriptor of a socket passed in by systemd; null for other kinds of address.</summary>
    public int? Descriptor { get; init; }

    public bool Any => EndPoints.IsEmpty && SocketPath is null && Descriptor is null;

    public static ListenAddress FromDescriptor(int descriptor) => new([], 0) { Descriptor = descriptor };

    public override string ToString() =>
        SocketPath is { } path ? $"{Unix}{path}"
        : Descriptor is { } passed ? $"the socket {passed} of systemd"
        : Any ? $":{Port}"
        : string.Join(" and ", EndPoints);

    /// <summary>Parses :19998, 127.0.0.1:0, [::1]:19998, host:19998 or unix:/run/exporter.sock.</summary>
    /// <param name="resolve">Resolves a host name; throws <see cref="SocketException"/> on failure.</param>
    public static Parsed<ListenAddress> Parse(string text, Func<string, IPAddress[]> resolve)
    {
        if (text.StartsWith(Unix, StringComparison.Ordinal))
        {
            return ParseSocket(text[Unix.Length..]);
        }
        var colon = text.LastIndexOf(':');
        var (host, digits) = colon < 0 ? (text, "") : (text[..colon], text[(colon + 1)..]);
        var isPort =
            int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port <= 65535;
        var reason =
            text.Contains('/') ? "is a URL; write host:port, or :19998 for every address"
            : colon < 0 && text.Length > 0 && text.All(char.IsAsciiDigit)
                ? $"is a port alone; write :{text} for every address"
            : colon < 0 || text.EndsWith(']') ? "has no port; write host:port, or :19998 for every address"
            : host.Contains(':') && !(host.StartsWith('[') && host.EndsWith(']'))
                ? "has an IPv6 address without brackets; write [::1]:19998"
            : isPort ? ""
            : $"has the port {Quoted.From(digits)}; a port is a number from 0 to 65535";
        return reason.Length > 0 ? new Invalid($"{Quoted.From(text)} {reason}")
            : host.Length == 0 ? new ListenAddress([], port)
            : ParseHost(host, port, resolve);
    }

    private static Parsed<ListenAddress> ParseSocket(string path)
    {
        var error =
            !path.StartsWith('/')
                ? $"{Quoted.From(path)} is not an absolute path; write one such as unix:/run/clustermgr-exporter.sock"
            : Encoding.UTF8.GetByteCount(path) > MaxSocketPathBytes
                ? $"{Quoted.From(path)} has more than {MaxSocketPathBytes} bytes, which no socket's path may have"
            : !Directory.Exists(Path.GetDirectoryName(path))
                ? $"{Quoted.From(path)} is in a directory that does not exist; create it first"
            : "";
        return error.Length > 0 ? new Invalid(error) : new ListenAddress([], 0) { SocketPath = path };
    }

    private static Parsed<ListenAddress> ParseHost(string host, int port, Func<string, IPAddress[]> resolve)
    {
        if (IsAddress(host, out var ip))
        {
            return new ListenAddress([new(ip, port)], port);
        }
        if (Uri.CheckHostName(host) == UriHostNameType.Dns)
        {
            try
            {
                var addresses = resolve(host).Distinct().Select(address => new IPEndPoint(address, port)).ToArray();
                // With port 0, use only the first address, because each address would get a different port.
                if (addresses.Length > 0)
                {
                    return new ListenAddress(port == 0 ? [addresses[0]] : [.. addresses], port);
                }
            }
            catch (SocketException)
            {
                // An unresolvable host is reported below.
            }
        }

        return new Invalid(
            $"{Quoted.From(host)} is not an address of this machine; write an address, or :{port} for every one"
        );
    }

    // Require the canonical IPv4 form, because IPAddress.TryParse also accepts "1" as 0.0.0.1 and "010" as octal.
    private static bool IsAddress(string host, [NotNullWhen(true)] out IPAddress? ip) =>
        host[0] == '['
            ? IPAddress.TryParse(host[1..^1], out ip) && ip.AddressFamily == AddressFamily.InterNetworkV6
            : IPAddress.TryParse(host, out ip) && ip.ToString() == host;
}
