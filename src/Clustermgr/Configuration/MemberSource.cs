using Clustermgr.Formatting;

namespace Clustermgr.Configuration;

/// <summary>A DNS name that resolves to members: dns+http://name:9998 for address records, or dns+srv+http://name for
/// SRV records.</summary>
/// <param name="Port">The port of every member; null if SRV records provide it.</param>
/// <param name="Path">The path prefix of a reverse proxy; empty, or starting with a slash.</param>
public sealed record MemberSource(string Scheme, string Name, int? Port, string Path)
{
    private const string AddressPrefix = "dns+";
    private const string SrvPrefix = "dns+srv+";

    /// <summary>A domain that never resolves (RFC 6761). An unresolved source gets one placeholder member in this
    /// domain, so that the cluster appears down instead of empty.</summary>
    private const string InvalidDomain = "invalid.";

    private const int DefaultPort = 9998;

    /// <summary>The most addresses that the name may have. Real raft clusters are much smaller than the
    /// default.</summary>
    public int MaxAddresses { get; init; } = 64;

    public static bool IsMatch(string text) => text.StartsWith(AddressPrefix, StringComparison.OrdinalIgnoreCase);

    public static Parsed<MemberSource> Parse(string text)
    {
        var services = text.StartsWith(SrvPrefix, StringComparison.OrdinalIgnoreCase);
        var url = text[(services ? SrvPrefix : AddressPrefix).Length..];
        var (start, end) = Authority(url);
        var name = url[start..end];
        if (services && name.Contains(':'))
        {
            return new Invalid($"{Quoted.From(text)} has a port; the SRV records provide the ports, so omit it");
        }
        // The URL parser accepts neither a host such as _cm._tcp nor a missing port, so both are replaced.
        var host = services
            ? $"{name.TrimStart('_').Replace("._", ".", StringComparison.Ordinal)}:{DefaultPort}"
            : name;
        return MemberUrl
            .Parse(url[..start] + host + url[end..])
            .Then<MemberSource>(parsed =>
                IPAddress.TryParse(parsed.Url.DnsSafeHost, out _)
                    ? new Invalid($"{Quoted.From(text)} has an address where a DNS name belongs; write it without dns+")
                    : new MemberSource(
                        parsed.Url.Scheme,
                        services ? name.ToLowerInvariant() : parsed.Url.IdnHost,
                        services ? null : parsed.Url.Port,
                        parsed.Url.AbsolutePath.TrimEnd('/')
                    )
            );
    }

    public override string ToString() =>
        Port is { } port ? $"{AddressPrefix}{Scheme}://{Name}:{port}{Path}" : $"{SrvPrefix}{Scheme}://{Name}{Path}";

    /// <summary>Creates a member from an IP address or an SRV target. Returns null if DNS returned an invalid host or
    /// port.</summary>
    public MemberConfig? CreateMember(string host, int port) =>
        MemberUrl.Parse($"{Scheme}://{(host.Contains(':') ? $"[{host}]" : host)}:{port}{Path}").Result is { } url
            ? new(url.Label, url.Url)
            : null;

    /// <summary>The member that represents this source until its name resolves.</summary>
    public MemberConfig Placeholder
    {
        get
        {
            var rest = $":{Port ?? DefaultPort}{Path}";
            return new(Name + rest, new($"{Scheme}://{Name.TrimEnd('.')}.{InvalidDomain}{rest}"));
        }
    }

    private static (int Start, int End) Authority(string url)
    {
        var start = url.IndexOf("://", StringComparison.Ordinal) is var at and >= 0 ? at + 3 : 0;
        var end = url.IndexOfAny(['/', '?', '#'], start);
        return (start, end < 0 ? url.Length : end);
    }
}
