using System.Buffers;
using Clustermgr.Formatting;

namespace Clustermgr.Configuration;

/// <summary>A member's URL: scheme://host:port, plus a path prefix if it is behind a reverse proxy. The port is
/// required, because clustermgr listens on 9998 and the defaults 80 and 443 would be wrong.</summary>
/// <param name="Label">host:port and path as written; the default value of the "member" label.</param>
/// <param name="Address">The canonical form of the label, for detecting duplicate members.</param>
public sealed record MemberUrl(Uri Url, string Label, string Address)
{
    // Enough for a host name of 253 characters and a short path.
    private const int MaxCharacters = 400;

    private static readonly SearchValues<char> PathCharacters = SearchValues.Create(
        "/-._~abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
    );

    /// <summary>API paths that users paste into a member's URL by mistake.</summary>
    private static readonly string[] ApiPaths =
    [
        "/stat",
        "/metrics",
        "/config/get",
        "/disk/list",
        "/disk/droppinglist",
        "/service/list",
        "/service/get",
        "/volume/list",
    ];

    private static readonly UsualPort ClustermgrPort = new(9998, "clustermgr listens");
    private static readonly UsualPort SchedulerPort = new(9800, "schedulers listen");

    public static Parsed<MemberUrl> Parse(string text) => Parse(text, withPath: true, ClustermgrPort);

    /// <summary>Rejects a path. Used for proxies, and for addresses that members report.</summary>
    public static Parsed<MemberUrl> ParseAddress(string text) => Parse(text, withPath: false, ClustermgrPort);

    public static Parsed<MemberUrl> ParseScheduler(string text) => Parse(text, withPath: false, SchedulerPort);

    private static Parsed<MemberUrl> Parse(string text, bool withPath, UsualPort usual)
    {
        if (Validate(text, usual.Number) is { Length: > 0 } reason)
        {
            return new Invalid(reason);
        }
        var scheme = text[..text.IndexOf("://", StringComparison.Ordinal)].ToLowerInvariant();
        var rest = text[(scheme.Length + 3)..].TrimEnd('/');
        var authority = Authority(rest);
        var path = rest[authority.Length..];
        var error =
            scheme is not ("http" or "https")
                ? $"{Quoted.From(text)} has the scheme {Quoted.From(scheme)}; only http and https are supported"
            : (path.Length > 0 && !withPath) || path.AsSpan().ContainsAny("?#\\") || ApiPaths.Any(path.EndsWith)
                ? $"has more than host and port; write {Quoted.From(GetRoot())} " + "alone, the paths are known"
            : path.AsSpan().ContainsAnyExcept(PathCharacters)
            || path.Split('/').Skip(1).Any(part => part is "" or "." or "..")
                ? $"has the path {Quoted.From(path)}; where a proxy has a member below a path, write "
                    + $"{Quoted.From($"{GetRoot()}/node-1")}, of letters, digits and -._~"
            : "";
        return error.Length > 0 ? new Invalid(error) : ParseAuthority(scheme, authority, path, usual);

        string GetRoot() => $"{scheme}://{WithPort(authority, usual.Number)}";
    }

    public static bool IsInKubernetes(string host) => host.Split('.').Skip(2).Contains("svc");

    public bool IsLoopback => ReachesThisMachine(Url);

    public static bool ReachesThisMachine(Uri url) =>
        ParseIp(url.DnsSafeHost) is { } ip
            ? IPAddress.IsLoopback(ip)
            : url.IdnHost.TrimEnd('.') is var name
                && (
                    name.Equals("localhost", StringComparison.OrdinalIgnoreCase)
                    || name.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
                );

    /// <summary>Returns host:port and path in canonical form.</summary>
    public static string FormatAddress(Uri url)
    {
        var host = url.HostNameType == UriHostNameType.IPv6 ? url.Host : url.IdnHost.TrimEnd('.').ToLowerInvariant();
        return $"{host}:{url.Port}{url.AbsolutePath.TrimEnd('/')}";
    }

    // Returns an error text, or "" if the URL passes. A URL with an @ is never quoted: it may contain a password.
    private static string Validate(string text, int port) =>
        text.Length == 0 ? $"is empty; write a URL, such as http://10.0.0.1:{port}"
        : text.Contains('@')
            ? "holds user information (an @); clustermgr does not use it: set the secret in auth instead"
        : text.Length > MaxCharacters ? $"has {text.Length} characters; write http://host:{port}"
        : text.EnumerateRunes().Any(rune => Rune.IsWhiteSpace(rune) || !Quoted.IsPrintable(rune))
            ? $"{Quoted.From(text)} contains whitespace or an unprintable character; write http://host:{port}"
        : text.Contains("://", StringComparison.Ordinal) ? ""
        : FindMisspelling(text, port) is { } meant ? $"{Quoted.From(text)} lacks // after the scheme; write {meant}"
        : $"{Quoted.From(Authority(text))} has no scheme; write http://{WithPort(Authority(text), port)}";

    /// <summary>Corrects http:/host:9998 and http:host:9998. Returns null for http:9998, which is a host named
    /// http.</summary>
    private static string? FindMisspelling(string text, int port)
    {
        var scheme = text[..Math.Max(0, text.IndexOf(':'))].ToLowerInvariant();
        if (scheme is not ("http" or "https"))
        {
            return null;
        }
        var rest = text[(scheme.Length + 1)..];
        var authority = Authority(rest.TrimStart('/'));
        return authority.Length == 0 || (rest[0] != '/' && authority.All(char.IsAsciiDigit))
            ? null
            : $"{scheme}://{WithPort(authority, port)}";
    }

    private static string Authority(string text)
    {
        var end = text.AsSpan().IndexOfAny("/?#\\");
        return end < 0 ? text : text[..end];
    }

    private static Parsed<MemberUrl> ParseAuthority(string scheme, string authority, string path, UsualPort usual)
    {
        var colon = authority.LastIndexOf(':');
        var hasPort = colon > authority.LastIndexOf(']');
        var host = hasPort ? authority[..colon] : authority;
        if (host.StartsWith('['))
        {
            // The zone of an IPv6 address starts with a percent sign, which a URL may escape as %25.
            host = host.Replace("%25", "%", StringComparison.Ordinal);
        }
        var port = 0;
        Uri? url = null;
        var error =
            host.Length == 0 ? $"{Quote()} has no host; write {scheme}://host:{usual.Number}"
            : host.Contains(':') && host[0] != '['
                ? $"{Quoted.From(authority)} has an IPv6 address without brackets; write "
                    + $"{scheme}://[address]:{usual.Number}"
            : !hasPort
                ? $"{Quote()} has no port; {usual.Clause} on {usual.Number}: write {scheme}://{host}:{usual.Number}"
            : !IsPort(authority[(colon + 1)..], out port)
                ? $"{Quote()} has the port {Quoted.From(authority[(colon + 1)..])}; a port is a number from 1 to 65535"
            : !IsHost(host) || !Uri.TryCreate($"{scheme}://{host}:{port}{path}", UriKind.Absolute, out url)
                ? $"{Quote()} has the host {Quoted.From(host)}, which is neither a name nor an address; write "
                    + $"http://10.0.0.1:{usual.Number}"
            : ParseIp(host) is { } ip && (ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any))
                ? $"{Quote()} is a wildcard listen address; use the member's own address"
            : scheme == "https" && OpenSsl.IsMissing ? $"{Quote()} {OpenSsl.Hint}"
            : "";
        return error.Length > 0 ? new Invalid(error) : new MemberUrl(url!, $"{host}:{port}{path}", FormatAddress(url!));

        string Quote() => Quoted.From($"{scheme}://{authority}");
    }

    /// <summary>Returns null for a host name. IPv4-mapped IPv6 addresses are converted to IPv4.</summary>
    private static IPAddress? ParseIp(string host) =>
        !IPAddress.TryParse(host, out var ip) ? null
        : ip.IsIPv4MappedToIPv6 ? ip.MapToIPv4()
        : ip;

    private static bool IsPort(string text, out int port) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out port) && port is >= 1 and <= 65535;

    // Accept only canonical IPv4 addresses: .NET reads 10.1 as 10.0.0.1, and 010.0.0.1 as 8.0.0.1.
    private static bool IsHost(string host) =>
        Uri.CheckHostName(host) switch
        {
            UriHostNameType.Dns => true,
            UriHostNameType.IPv4 => IPAddress.TryParse(host, out var ip) && ip.ToString() == host,
            UriHostNameType.IPv6 => host[0] == '[',
            _ => false,
        };

    private static string WithPort(string authority, int port) =>
        authority.LastIndexOf(':') > authority.LastIndexOf(']') ? authority : $"{authority}:{port}";

    /// <summary>The default port of a service, for the examples in error messages.</summary>
    private sealed record UsualPort(int Number, string Clause);

    /// <summary>Whether two addresses, as host:port, are the same. localhost has three spellings.</summary>
    public static bool IsSameAddress(string? first, string? second)
    {
        return first is not null
            && second is not null
            && Normalize(first).Equals(Normalize(second), StringComparison.OrdinalIgnoreCase);

        static string Normalize(string address) =>
            address.LastIndexOf(':') is > 0 and var colon && address[..colon] is "127.0.0.1" or "[::1]"
                ? $"localhost{address[colon..]}"
                : address;
    }
}
