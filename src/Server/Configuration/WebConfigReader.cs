using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the web configuration, in the format of Prometheus' exporter-toolkit. Toolkit options that this
/// server does not support are reported as errors, never ignored.</summary>
internal static class WebConfigReader
{
    private const int MaxBytes = 1 << 20;

    /// <summary>The bcrypt cost that triggers a warning: one check then takes over 2 s, longer than many scrape
    /// timeouts.</summary>
    private const int SlowCost = 15;

    private const string NoAuthWarning =
        "authentication is disabled; list users under basic_auth_users unless that is meant";

    /// <summary>The headers that the exporter-toolkit allows, with their allowed values. An empty list allows any
    /// value.</summary>
    private static readonly Dictionary<string, string[]> AllowedHeaders = new(StringComparer.Ordinal)
    {
        ["Content-Security-Policy"] = [],
        ["Strict-Transport-Security"] = [],
        ["X-Content-Type-Options"] = ["nosniff"],
        ["X-Frame-Options"] = ["deny", "sameorigin"],
        ["X-XSS-Protection"] = [],
    };

    /// <param name="path">The path as the user gave it; error messages start with it.</param>
    public static WebConfigResult Load(string path, TimeProvider time)
    {
        var problems = new ConfigProblems(path);
        var file = FileText.Read(path, MaxBytes);
        if (file.Text is not { } text)
        {
            problems.Error(0, $"{file.Problem}; name a web configuration, docs/configuration.md shows one");
            return problems.ToWebResult(null);
        }
        var full = Path.GetFullPath(path);
        var root = YamlTree.Parse(text, problems, mayBeEmpty: true);
        var config = root is null ? null : Read(root, problems, Path.GetDirectoryName(full) ?? "/", time);
        if (config?.Users.IsEmpty == false && file.IsWorldReadable)
        {
            problems.Warning(0, "holds hashes of passwords and can be read by every user; chmod 0640 it");
        }
        return problems.ToWebResult(config is null ? null : config with { Files = [full, .. config.Files] });
    }

    private static WebConfig? Read(YamlNode root, ConfigProblems problems, string folder, TimeProvider time)
    {
        if (root.IsNull)
        {
            problems.Warning(1, $"is empty: {NoAuthWarning}");
            return WebConfig.None with { IsBlank = true }; // plain HTTP, as in the exporter-toolkit
        }
        if (OpenSsl.IsMissing)
        {
            problems.Error(1, OpenSsl.Hint);
            return null;
        }
        if (ConfigSection.Open(root, "", problems) is not { } top)
        {
            return null;
        }
        var (tls, files) = new ServerTlsReader(folder, time.GetUtcNow()).Read(top);
        var http = top.Section("http_server_config");
        return new WebConfig
        {
            Tls = tls,
            Http2 = http?.Flag("http2") ?? true,
            Headers = ReadHeaders(http),
            RateLimit = ReadRateLimit(top),
            Users = ReadUsers(top),
            Files = files,
        };
    }

    private static ImmutableArray<KeyValuePair<string, string>> ReadHeaders(ConfigSection? http)
    {
        if (http?.Section("headers") is not { } section)
        {
            return [];
        }
        var headers = ImmutableArray.CreateBuilder<KeyValuePair<string, string>>();
        foreach (var (name, allowed) in AllowedHeaders)
        {
            if (section.Text(name) is not { Length: > 0 } value)
            {
                continue; // an empty value leaves the header unset
            }
            if (allowed.Length > 0 && !allowed.Contains(value))
            {
                section.Error(name, $"is {Quoted.From(value)}; write {string.Join(" or ", allowed)}");
            }
            else if (!value.All(letter => letter is >= ' ' and <= '~'))
            {
                section.Error(name, "contains a character that is invalid in a header");
            }
            headers.Add(new(name, value));
        }
        return headers.ToImmutable();
    }

    private static RateLimit? ReadRateLimit(ConfigSection top)
    {
        if (top.Section("rate_limit") is not { } section)
        {
            return null;
        }
        var interval = section.Parse<TimeSpan?>("interval", ParseInterval) ?? TimeSpan.Zero;
        if (interval == TimeSpan.Zero)
        {
            // Without a rate limit, burst is ignored. Query the key so that it is not reported as unknown.
            _ = section.Has("burst");
            return null;
        }
        const string Hint = "is not a number from 1 to 1000000; a lower value would reject every request";
        return new(interval, section.Number("burst", 1, 1_000_000, Hint) ?? 1);
    }

    /// <summary>Parses 0, or a Go duration such as 1.5s or 1m30s.</summary>
    private static Parsed<TimeSpan?> ParseInterval(string text) =>
        (text == "0" ? 0 : GoDuration.ParseSeconds(text)) is { } seconds and (0 or (>= 0.001 and <= 3600))
            ? TimeSpan.FromSeconds(seconds)
            : new Invalid(
                $"{Quoted.From(text)} is not a duration from 1ms to 1h; write one such as 1s or 100ms, or 0 for no limit"
            );

    private static ImmutableDictionary<string, string> ReadUsers(ConfigSection top)
    {
        var users = WebConfig.None.Users.ToBuilder();
        if (top.Section("basic_auth_users") is not { } section)
        {
            return users.ToImmutable();
        }
        var names = section.TakeKeys().ToList();
        if (names.Count == 0)
        {
            top.Warning("basic_auth_users", $"lists no users: {NoAuthWarning}");
        }
        foreach (var name in names)
        {
            var line = section.GetLine(name);
            top.Problems.Report(line, $"the user {Quoted.From(name)}", "", SecretSource.DescribeLiteral(name));
            // Never show the hash in a message: a weak password could be recovered from it.
            if (section.Text(name) is not { } hash)
            {
                continue;
            }
            if (name.Contains(':'))
            {
                top.Problems.Error(line, $"the user {Quoted.From(name)} holds a colon, which no login can send");
            }
            else if (BcryptHash.ParseCost(hash) is not { } cost)
            {
                top.Problems.Error(
                    line,
                    $"what {Quoted.From(name)} has is not a bcrypt hash; make one with: htpasswd -nBC 10 \"\" | tr -d "
                        + "':\\n'"
                );
            }
            else
            {
                users[name] = hash;
                if (cost >= SlowCost)
                {
                    top.Problems.Warning(
                        line,
                        $"the hash of {Quoted.From(name)} has the cost {cost}: a first login takes seconds, longer "
                            + "than many scrapes wait; 10 to 12 is usual"
                    );
                }
            }
        }
        return users.ToImmutable();
    }
}
