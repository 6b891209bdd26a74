using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the block alerting of the configuration.</summary>
internal sealed partial class AlertingReader(ConfigContext context)
{
    private const int MaxAlertmanagers = 20;

    private static readonly Uri PlaceholderUrl = new("https://unread");

    public AlertingConfig? Read(ConfigSection top)
    {
        if (top.Section("alerting") is not { } section)
        {
            return null;
        }
        var defaults = new AlertingConfig { Alertmanagers = [] };
        return defaults with
        {
            Alertmanagers = ReadAlertmanagers(section),
            SendAlways = section.Parse("when", ParseIsAlways) ?? !section.Has("unscraped_after"),
            UnscrapedAfter = section.DurationOrOff("unscraped_after") ?? defaults.UnscrapedAfter,
            ExternalLabels = ReadExternalLabels(section),
            Relabelings = RelabelReader.Read(section),
            HeartbeatProxy = LoginReader.ReadProxy(section, context, null, "heartbeat_"),
            HeartbeatUrl = ReadUrl(section, "heartbeat_url", "https://deadmans.example.com/abc", secret: true),
        };
    }

    /// <summary>Reads external_labels and expands environment variables in the values, as Prometheus does.</summary>
    private ImmutableSortedDictionary<string, string> ReadExternalLabels(ConfigSection section)
    {
        var labels = section.Map("external_labels", static (name, _) => LabelsReader.ValidateName(name));
        foreach (
            var unset in labels
                .Values.SelectMany(value => Variable().Matches(value))
                .Where(variable => GetValue(variable) is null)
        )
        {
            section.Warning(
                "external_labels",
                $"names the variable {unset.Groups["name"]} of the environment, which is not set; write $$ for a dollar sign"
            );
        }
        return labels.ToImmutableSortedDictionary(
            label => label.Key,
            label => Variable().Replace(label.Value, variable => GetValue(variable) ?? variable.Value),
            StringComparer.Ordinal
        );
    }

    private string? GetValue(Match variable) =>
        variable.Value == "$$" ? "$" : context.Environment.GetValueOrDefault(variable.Groups["name"].Value);

    [GeneratedRegex(@"\$\$|\$\{(?<name>[A-Za-z_]\w*)\}|\$(?<name>[A-Za-z_]\w*)")]
    private static partial Regex Variable();

    private static Parsed<bool?> ParseIsAlways(string when) =>
        when is "unscraped" or "always"
            ? when == "always"
            : new Invalid(
                $"is {Quoted.From(when)}; write unscraped, to send only while the exporter is not scraped, or always"
            );

    private ImmutableArray<AlertmanagerConfig> ReadAlertmanagers(ConfigSection section)
    {
        const string Example = "list one, as - url: http://alertmanager:9093";
        section.Require("alertmanagers", Example);
        var count = section.List("alertmanagers")?.Count;
        if (count == 0)
        {
            section.Error("alertmanagers", $"is empty; {Example}");
        }
        if (count > MaxAlertmanagers)
        {
            section.Error("alertmanagers", $"has {count} entries; there are at most {MaxAlertmanagers}");
        }
        var read = ImmutableArray.CreateBuilder<AlertmanagerConfig>();
        foreach (var entry in count > 0 ? section.Sections("alertmanagers") : [])
        {
            entry.Require("url", "add it, such as http://alertmanager:9093");
            var url = ReadUrl(entry, "url", "http://alertmanager:9093");
            var config = ReadAlertmanager(entry, url ?? PlaceholderUrl);
            if (url is null)
            {
                continue;
            }
            if (read.Any(other => other.Name == config.Name))
            {
                entry.Error("url", $"{url} is listed twice; remove one of the two");
            }
            read.Add(config);
        }
        return read.ToImmutable();
    }

    private AlertmanagerConfig ReadAlertmanager(ConfigSection entry, Uri url)
    {
        var config = new AlertmanagerConfig(url);
        var tls = TlsReader.Read(entry, context);
        config = config with
        {
            Tls = tls,
            Proxy = LoginReader.ReadProxy(entry, context, tls),
            Timeout = entry.Duration("timeout") ?? config.Timeout,
            Login = LoginReader.ReadLogin(entry, context),
            Headers = LoginReader.ReadHeaders(entry, context),
        };
        if (config.Tls is not null && url.Scheme == Uri.UriSchemeHttp)
        {
            entry.Warning("tls", $"has no effect: {url} does not begin with https://");
        }
        return config;
    }

    private static Uri? ReadUrl(ConfigSection section, string key, string example, bool secret = false)
    {
        var url = section.HttpUrl(key, example, secret);
        if (url?.Scheme == Uri.UriSchemeHttps && OpenSsl.IsMissing)
        {
            section.Error(key, OpenSsl.Hint);
        }
        return url;
    }
}
