using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads credentials, headers and proxy settings for outgoing requests, with the same keys as Prometheus.
/// Secrets must be in separate files.</summary>
internal static partial class LoginReader
{
    private static readonly Dictionary<string, string> RefusedKeys = new()
    {
        ["password"] = "is refused: a password does not belong in this file; name one that holds it by password_file",
        ["credentials"] =
            "is refused: a token does not belong in this file; name one that holds it by credentials_file",
        ["secrets"] = "is refused: a secret does not belong in this file; name one that holds it by files",
    };

    public static Login? ReadLogin(ConfigSection server, ConfigContext context)
    {
        var authorization = server.Section("authorization", RefusedKeys, hideUnknownKeys: true);
        var token = ReadSecret(authorization, context, "credentials_file", "token");
        if (!server.Has("basic_auth"))
        {
            return token is null ? null : new(null, token);
        }
        if (server.Has("authorization"))
        {
            context.Problems.Error(
                server.GetLine("authorization"),
                $"{server.GetPath("basic_auth")} and authorization are both given; keep one"
            );
        }
        return ReadBasic(server, context, "basic_auth");
    }

    /// <summary>Reads the keys proxy_url and proxy_auth, each preceded by <paramref name="prefix"/>.</summary>
    public static HttpProxy? ReadProxy(ConfigSection section, ConfigContext context, TlsConfig? tls, string prefix = "")
    {
        var (key, loginKey) = ($"{prefix}proxy_url", $"{prefix}proxy_auth");
        var proxy = section.Parse(key, Parse);
        var login = ReadBasic(section, context, loginKey);
        if (login is not null && !section.Has(key))
        {
            section.Error(loginKey, $"has no effect without {key}; add that, or remove it");
        }
        if (proxy is null)
        {
            return null;
        }
        if (proxy.Url.Scheme != Uri.UriSchemeHttp)
        {
            section.Error(key, $"{Quoted.From(section.Text(key)!)} uses https; a proxy must use http");
        }
        if (tls?.ServerName is not null)
        {
            section.Error(
                key,
                "cannot be combined with tls.server_name: through a proxy the certificate is that of the URL"
            );
        }
        return new(proxy.Url, login);

        Parsed<MemberUrl> Parse(string text) =>
            text.Contains('@', StringComparison.Ordinal)
                ? new Invalid($"holds a login (an @); give it by {loginKey}: {{ username: NAME, password_file: FILE }}")
                : MemberUrl.ParseAddress(text);
    }

    public static ImmutableArray<(string Name, Secret Value)> ReadHeaders(ConfigSection server, ConfigContext context)
    {
        var headers = ImmutableArray.CreateBuilder<(string, Secret)>();
        var all = server.Section("http_headers");
        foreach (var name in all?.TakeKeys() ?? [])
        {
            if (all!.Section(name, RefusedKeys, hideUnknownKeys: true) is not { } header)
            {
                continue;
            }
            Secret[] values =
            [
                .. header.Texts("values").Select(text => new Secret(text)),
                .. header.ParseEach("files", ReadFile),
            ];
            var error =
                !HeaderName().IsMatch(name) ? "is not a valid header name; write one such as X-Scope-OrgID"
                : OwnHeader().IsMatch(name) ? "is set by the exporter; for a login, use basic_auth or authorization"
                : header.IsEmpty ? "has no value; write values: [TEXT], or files: [FILE] for a secret"
                : values.Any(value => value.Reveal().Any(letter => letter is < ' ' or > '~'))
                    ? "has a character that a header cannot have"
                : "";
            context.Problems.Report(all.GetLine(name), all.GetPath(name), error);
            headers.AddRange(values.Select(value => (name, value)));
        }
        return headers.ToImmutable();

        Parsed<Secret> ReadFile(string path)
        {
            var (secret, error, _) = SecretSource.FromFile(path, context.Folder);
            return secret is null ? new Invalid(error) : secret;
        }
    }

    private static Login? ReadBasic(ConfigSection section, ConfigContext context, string key)
    {
        var basic = section.Section(key, RefusedKeys, hideUnknownKeys: true);
        basic?.Require("username", "add it");
        var password = ReadSecret(basic, context, "password_file", "password");
        return basic?.Text("username") is { } user && password is not null ? new(user, password) : null;
    }

    private static Secret? ReadSecret(ConfigSection? login, ConfigContext context, string key, string what)
    {
        login?.Require(key, "name the file that holds the secret");
        return login is null ? null : AuthReader.ReadFile(login, key, context.Folder, what);
    }

    [GeneratedRegex(@"^[A-Za-z0-9_.-]+\z")]
    private static partial Regex HeaderName();

    [GeneratedRegex(
        @"^((Proxy-)?Authorization|Host|Connection|Keep-Alive|User-Agent|Accept-Encoding"
            + @"|Transfer-Encoding|Content-.*|Allow|Expires|Last-Modified)\z",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OwnHeader();
}
