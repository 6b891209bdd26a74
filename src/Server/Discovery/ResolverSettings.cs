using Clustermgr.Configuration;

namespace ClustermgrExporter.Discovery;

/// <summary>DNS servers and search domains, as in resolv.conf(5).</summary>
/// <param name="Search">The search domains, without trailing dots.</param>
/// <param name="Dots">The ndots option: a name with at least this many dots is first tried as an absolute name.</param>
internal sealed record ResolverSettings(ImmutableArray<IPEndPoint> Servers, ImmutableArray<string> Search, int Dots = 1)
{
    public const int Port = 53;

    // These limits match the resolver of the C library.
    private const int MaxServers = 3;
    private const int MaxDots = 15;
    private const int MaxDomains = 32;

    /// <summary>Reads /etc/resolv.conf. An unreadable file gives the defaults, as in the C library. The result is not
    /// cached, because DHCP may change the servers.</summary>
    public static ResolverSettings ReadSystem() =>
        Parse(FileText.Read("/etc/resolv.conf", maxBytes: 1 << 20, allowsAnyByte: true).Text ?? "");

    /// <summary>Parses the content of resolv.conf. Unknown lines are ignored, as in the C library.</summary>
    public static ResolverSettings Parse(string text)
    {
        var servers = new List<IPEndPoint>();
        var search = ImmutableArray<string>.Empty;
        var dots = 1;
        foreach (var line in text.Split('\n'))
        {
            var words = line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries);
            switch (words)
            {
                case ["nameserver", var address, ..] when IPAddress.TryParse(address, out var ip):
                    servers.Add(new(ip, Port));
                    break;
                case ["search" or "domain", .. var domains]:
                    search =
                    [
                        .. domains.Take(MaxDomains).Select(domain => domain.TrimEnd('.')).Where(d => d.Length > 0),
                    ];
                    break;
                case ["options", .. var options]:
                    dots = options.Select(ParseDots).LastOrDefault(number => number is not null) ?? dots;
                    break;
            }
        }
        if (servers.Count == 0)
        {
            servers.Add(new(IPAddress.Loopback, Port));
        }
        return new([.. servers.Take(MaxServers)], search, dots);
    }

    /// <summary>Returns the fully qualified names to try for a name, in lookup order.</summary>
    public IEnumerable<string> Candidates(string name)
    {
        if (name.EndsWith('.'))
        {
            return [name];
        }
        var completed = Search.Select(domain => $"{name}.{domain}.");
        return name.Count(c => c == '.') >= Dots ? [$"{name}.", .. completed] : [.. completed, $"{name}."];
    }

    private static int? ParseDots(string option) =>
        option.StartsWith("ndots:", StringComparison.Ordinal)
        && int.TryParse(option.AsSpan("ndots:".Length), NumberStyles.None, CultureInfo.InvariantCulture, out var dots)
            ? Math.Min(dots, MaxDots)
            : null;
}
